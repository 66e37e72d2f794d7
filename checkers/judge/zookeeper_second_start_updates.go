package judge

import (
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/wire"
)

// A load that adds to a counter ten times does that again in its second life, and repeats no name. Its mark is the fixed number
// of updates, after which it stops. A service that takes its work from elsewhere makes fewer in its second life, or never stops.

// update is a change of a persistent node's data.
type update struct {
	*held.Transaction
	data string
}

// lifeUpdates are the updates of one node by one life of a client. There is at least one.
type lifeUpdates []update

// repeatedUpdates returns a repetition for each node that such a load updates.
func (j *judge) repeatedUpdates() (all []repetition) {
	var paths []wire.Path
	updates := map[wire.Path][]update{}
	for _, t := range j.Transactions() {
		for _, c := range t.Changes {
			if c.Guest.Event != wire.NodeDataChanged || t.Author == 0 || j.OwnerOf(c) != 0 {
				continue
			}
			if updates[c.Path] == nil {
				paths = append(paths, c.Path)
			}
			updates[c.Path] = append(updates[c.Path], update{t, c.Guest.Data})
		}
	}
	for _, path := range paths {
		if goesBack(updates[path]) {
			continue
		}
		if again := j.repeatedLoad(j.byLife(updates[path])); again != nil {
			first, what := again[0], fmt.Sprintf("made its %d updates of %s again", len(again), path)
			all = append(all, repetition{first.Author, j.positionOfRequest(first.Transaction), first.At, []string{string(path)}, what})
		}
	}
	return all
}

// goesBack reports whether a value is written twice, as when a restart resets a counter or an offset. That is the program's bug.
func goesBack(updates []update) bool {
	var values []string
	for _, u := range updates {
		values = append(values, u.data)
	}
	sorting.Values(values)
	return len(slices.Compact(values)) < len(updates)
}

func (j *judge) byLife(updates []update) (lives []lifeUpdates) {
	for _, u := range updates {
		isSame := func(l lifeUpdates) bool { return l[0].Author == u.Author && !j.Died.Between(u.Author, l[0].Seq, u.Seq) }
		if i := slices.IndexFunc(lives, isSame); i >= 0 {
			lives[i] = append(lives[i], u)
		} else {
			lives = append(lives, lifeUpdates{u})
		}
	}
	return lives
}

// repeatedLoad returns the earliest second life that has made all updates of a fixed load, or nil. Two lives must show that
// number, and any life with fewer must have been cut short.
func (j *judge) repeatedLoad(lives []lifeUpdates) lifeUpdates {
	most := len(slices.MaxFunc(lives, func(a, b lifeUpdates) int { return len(a) - len(b) }))
	whole := slices.DeleteFunc(slices.Clone(lives), func(l lifeUpdates) bool { return len(l) < most })
	stopsEarly := func(l lifeUpdates) bool { return len(l) < most && j.stopsByItself(l) }
	if most < 2 || len(whole) < 2 || !slices.ContainsFunc(whole, j.stopsByItself) || slices.ContainsFunc(lives, stopsEarly) {
		return nil
	}
	for _, l := range whole {
		if slices.ContainsFunc(lives, func(o lifeUpdates) bool { return o[0].Author == l[0].Author && o[0].Seq < l[0].Seq }) {
			return l
		}
	}
	return nil
}

// stopsByItself reports whether a life has ended or failed a check after its updates, or has rested twice as long as between
// any two of them.
func (j *judge) stopsByItself(l lifeUpdates) bool {
	last := l[len(l)-1]
	end, died := j.Died.After(last.Author, last.Seq)
	if !died {
		returned := j.Process(last.Author).Returned
		isFinalCheck := func(e *entry) bool { return e.kind == recorded.OwnCheck && e.process == last.Author && e.at >= last.At }
		if returned != nil && returned.At < j.StoppedAt() || slices.ContainsFunc(j.entries, isFinalCheck) {
			return true
		}
		end = held.Endless
	}
	var longest time.Duration
	for i, u := range l[1:] {
		longest = max(longest, u.At.Sub(l[i].At))
	}
	return len(l) > 1 && min(j.StoppedAt(), j.TimeOf(end)).Sub(last.At) > 2*longest
}

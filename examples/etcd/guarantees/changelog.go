package guarantees

import (
	"slices"
	"strings"
)

// changelog has the content of each revision that the history shows in full.
type changelog map[int64]change

// change is the content of a revision, and the write or watch response that showed it.
type change struct {
	source *call
	events []Event // sorted by key
}

// newChangelog prefers the response to a write, and then the first watch of all keys.
func newChangelog(calls []*call) changelog {
	log := changelog{}
	for _, c := range calls {
		for _, events := range byRevision(c.out.Events) {
			known, seen := log[events[0].Revision]
			if c.Name == Watch && c.in.Key == "" && !seen || c.Name != Watch && (!seen || known.source.Name == Watch) {
				log[events[0].Revision] = change{c, events}
			}
		}
	}
	return log
}

// of returns the events that a watch of a key sees. The empty key is all keys.
func (c change) of(key string) []Event {
	if key == "" {
		return c.events
	}
	if i := slices.IndexFunc(c.events, func(e Event) bool { return e.Key == key }); i >= 0 {
		return c.events[i : i+1]
	}
	return nil
}

// byRevision splits events into runs of one revision, each sorted by key.
func byRevision(events []Event) (runs [][]Event) {
	for i, e := range events {
		if i == 0 || e.Revision != events[i-1].Revision {
			runs = append(runs, nil)
		}
		runs[len(runs)-1] = append(runs[len(runs)-1], e)
	}
	for _, run := range runs {
		slices.SortFunc(run, func(a, b Event) int { return strings.Compare(a.Key, b.Key) })
	}
	return runs
}

func sameEvents(a, b []Event) bool {
	return slices.EqualFunc(byRevision(a), byRevision(b), slices.Equal)
}

// describeEvents is like: put k1=v7, delete k2.
func describeEvents(events []Event) string {
	var words []string
	for _, e := range events {
		if e.Deleted {
			words = append(words, "delete "+e.Key)
		} else {
			words = append(words, "put "+e.Key+"="+e.Value)
		}
	}
	if len(words) == 0 {
		return "no such event"
	}
	return strings.Join(words, ", ")
}

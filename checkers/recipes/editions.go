package recipes

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Value judges values of which every change writes another number, and names the edition that it
// replaces.
func Value() checkers.Checker {
	return checkers.New(valueChecker, of(valueChecker), func(e *checkers.Evidence, r *checkers.Result) {
		for _, ops := range about(e, r, "set", "get") {
			v := &editions{r, map[int64]*history.Op{}, map[int64]*history.Op{}}
			v.changes(ops)
			v.reads(ops)
		}
	})
}

type editions struct {
	*checkers.Result
	wrote    map[int64]*history.Op // by what was written
	replaced map[int64]*history.Op // by the edition, those that were answered
}

// changes judges that no edition is replaced twice.
func (v *editions) changes(ops []*history.Op) {
	for _, op := range ops {
		if op.Name != "set" {
			continue
		}
		v.Examined(1)
		v.wrote[op.Value] = op
		if op.Status != history.OK {
			continue
		}
		if other := v.replaced[op.Token]; other != nil {
			v.Find(ValueRule, "a change is lost", outcome.Bug, []uint64{other.Return, op.Return},
				"%s and %s both replaced version %d of %s", checkers.ClientName(other.Client), checkers.ClientName(op.Client), op.Token, op.Path)
		}
		v.replaced[op.Token] = op
	}
}

// reads judges that what is read was written, and is no older than what was answered before.
func (v *editions) reads(ops []*history.Op) {
	ended := slices.Clone(ops)
	sorting.Func(ended, func(a, b *history.Op) int { return cmp.Compare(checkers.End(a), checkers.End(b)) })
	oldest, since := int64(0), uint64(0)
	for _, op := range ops {
		for ; ended[0].Return != 0 && ended[0].Return < op.Call; ended = ended[1:] {
			if at := editionAfter(ended[0]); at > oldest {
				oldest, since = at, ended[0].Return
			}
		}
		if op.Name != "get" || op.Status != history.OK {
			continue
		}
		v.Examined(1)
		by := v.wrote[op.Value]
		switch {
		case op.Token < oldest:
			v.Find(ValueRule, "an old edition is read", outcome.Bug, []uint64{since, op.Return},
				"%s read version %d of %s, but version %d or later was known before the read began", checkers.ClientName(op.Client), op.Token, op.Path, oldest)
		case by == nil && op.Value != 0:
			v.Find(ValueRule, "nobody has written it", outcome.Bug, []uint64{op.Return}, "%s read %d from %s, a value that was never written", checkers.ClientName(op.Client), op.Value, op.Path)
		case by != nil && by.Status == history.Fail:
			v.Find(ValueRule, "a refused change was made", outcome.Bug, []uint64{by.Return, op.Return},
				"%s's write of %d to %s definitely failed, but %s read that value", checkers.ClientName(by.Client), op.Value, op.Path, checkers.ClientName(op.Client))
		}
	}
}

// editionAfter is the oldest edition that there may be after an operation that has ended.
func editionAfter(op *history.Op) int64 {
	switch {
	case op.Status != history.OK:
		return 0
	case op.Name == "set":
		return op.Token + 1
	}
	return op.Token
}

// Config judges configurations of which every entry says of which publication it is.
func Config() checkers.Checker {
	return checkers.New(configChecker, of(configChecker), func(e *checkers.Evidence, r *checkers.Result) {
		for _, ops := range about(e, r, "publish", "read") {
			published := map[string]*history.Op{}
			for _, op := range ops {
				if op.Name == "publish" {
					published[strconv.FormatInt(op.Value, 10)] = op
				}
			}
			for _, op := range ops {
				if op.Name == "read" && op.Status == history.OK {
					r.Examined(1)
					whole(r, op, published)
				}
			}
		}
	})
}

// whole judges what was read. Nothing is what there is before anybody publishes.
func whole(r *checkers.Result, op *history.Op, published map[string]*history.Op) {
	entries := op.Names()
	if len(entries) == 0 {
		return
	}
	of := published[entries[0]]
	evidence := []uint64{op.Return}
	for _, entry := range entries {
		if by := published[entry]; by != nil {
			evidence = append(evidence, by.Call)
		}
	}
	switch {
	case slices.Min(entries) != slices.Max(entries), of != nil && len(entries) != int(of.Version):
		r.Find(ConfigRule, "parts of several", outcome.Bug, evidence, "%s read %s at %s and got a partial or mixed configuration, with entries from the publications %s", checkers.ClientName(op.Client), op.Path, op.ReturnAt, op.Text)
	case of == nil || of.Status == history.Fail:
		r.Find(ConfigRule, "not published", outcome.Bug, evidence, "%s read publication %s of %s, which was never published or definitely failed", checkers.ClientName(op.Client), entries[0], op.Path)
	}
}

// Ring judges nodes that each name another one, and are to form a ring.
func Ring() checkers.Checker {
	return checkers.New(ringChecker, of(ringChecker), func(e *checkers.Evidence, r *checkers.Result) {
		for _, ops := range about(e, r, "turn", "read") {
			for _, op := range ops {
				if op.Name != "read" || op.Status != history.OK || op.Text == "" {
					continue
				}
				r.Examined(1)
				if around, nodes := lap(op.Names()); around != nodes {
					r.Find(RingRule, "no ring", outcome.Bug, []uint64{op.Return}, "%s read %s at %s and got the links %s, which are not one ring: the cycle from 0 has %d of the %d nodes",
						checkers.ClientName(op.Client), op.Path, op.ReturnAt, op.Text, around, nodes)
				}
			}
		}
	})
}

// lap returns after how many steps from 0 the links lead back there, 0 for never, and how many
// there are.
func lap(links []string) (steps, nodes int) {
	at := 0
	for steps = 1; steps <= len(links); steps++ {
		next, err := strconv.Atoi(links[at])
		if err != nil || next < 0 || next >= len(links) {
			return 0, len(links)
		}
		if at = next; at == 0 {
			return steps, len(links)
		}
	}
	return 0, len(links)
}

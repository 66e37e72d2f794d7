package linear

import (
	"slices"
	"strconv"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
)

// publication is a configuration: which it is, and how many entries it has.
type publication struct{ ID, Entries int64 }

// Config judges configurations: operations "publish" (Value is the publication, and Version how many entries it has) and
// "read" (Text is of which publication each entry is).
func Config() *Model {
	return New(configRule, func(e *checkers.Evidence) (all []*Object[past[publication]]) {
		sessions := callsOf(e)
		names, about := subjects(e)
		for _, name := range names {
			var steps []told[publication]
			for _, op := range about[name] {
				do := published(op)
				switch l := sessions.line(op); {
				case do == nil || op.Status == history.Fail:
				case op.Name == "read":
					steps = append(steps, told[publication]{asked(op, op.Name, do), l, int64(op.Call), true})
				default:
					for _, s := range repeated(e, op, do) {
						steps = append(steps, told[publication]{s, l, int64(op.Call), false})
					}
				}
			}
			if len(steps) > 0 {
				all = append(all, ofThePast(name, publication{}, steps))
			}
		}
		return all
	})
}

func published(op *history.Op) func(publication) (publication, bool) {
	switch op.Name {
	case "publish":
		return func(publication) (publication, bool) { return publication{op.Value, op.Version}, true }
	case "read":
		entries := op.Names()
		return func(p publication) (publication, bool) {
			id := strconv.FormatInt(p.ID, 10)
			return p, len(entries) == int(p.Entries) && !slices.ContainsFunc(entries, func(of string) bool { return of != id })
		}
	}
	return nil
}

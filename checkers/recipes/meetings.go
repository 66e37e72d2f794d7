package recipes

import (
	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// The checker of rendezvous, and its rule.
const (
	meetingsChecker = "recipe-meetings"

	MeetRule = "MEET"
)

var meetingRules = []checkers.Rule{
	{ID: MeetRule, Checker: meetingsChecker, Quote: "All clients at a rendezvous get the same value, and some client set that value.", Class: outcome.Bug, Severity: checkers.Safety, Threat: Contended},
}

// Meetings judges what is told to those who meet: operations "fill" and "meet" of a recipe, with
// what was filled in, or told, as their value.
func Meetings() checkers.Checker {
	return checkers.New(meetingsChecker, of(meetingsChecker), func(e *checkers.Evidence, r *checkers.Result) {
		offered, told := map[answer]bool{}, map[wire.Path]*history.Op{}
		for i := range e.Ops {
			if op := &e.Ops[i]; op.Kind == history.Recipe && op.Name == "fill" {
				offered[answer{op.Path, op.Value}] = true // also if it was refused: that must be for a reason
			}
		}
		for i := range e.Ops {
			op := &e.Ops[i]
			if op.Kind != history.Recipe || op.Name != "fill" && op.Name != "meet" {
				continue
			}
			if op.Name == "fill" && told[op.Path] != nil {
				r.Threat(Contended, 1)
			}
			if op.Status != history.OK {
				continue
			}
			r.Examined(1)
			if first := told[op.Path]; first == nil {
				told[op.Path] = op
			} else if first.Value != op.Value {
				r.Find(MeetRule, "two answers", outcome.Bug, []uint64{first.Call, op.Call}, "%s got %d from the rendezvous %s, but %s got %d",
					checkers.ClientName(first.Client), first.Value, op.Path, checkers.ClientName(op.Client), op.Value)
			}
			if !offered[answer{op.Path, op.Value}] {
				r.Find(MeetRule, "nobody's answer", outcome.Bug, []uint64{op.Call}, "%s got %d from the rendezvous %s, a value that was never set", checkers.ClientName(op.Client), op.Value, op.Path)
			}
		}
	})
}

// answer is what was filled in somewhere.
type answer struct {
	place wire.Path
	value int64
}

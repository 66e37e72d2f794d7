package recipes

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// ofNodes are the refusals that are about the state of nodes, and not about who asks.
var ofNodes = []wire.Code{wire.NoNode, wire.NodeExists, wire.BadVersion, wire.NotEmpty}

// Served judges with what a recipe fails.
func Served() checkers.Checker {
	return checkers.New(servedChecker, of(servedChecker), func(e *checkers.Evidence, r *checkers.Result) {
		for i := range e.Ops {
			switch op := &e.Ops[i]; {
			case op.Kind == history.Call && op.Name == "create" && op.Code == wire.NoNode:
				r.Threat(Swept, 1)
			case ByRecipe(op):
				r.Examined(1)
				if op.Status != history.OK && slices.Contains(ofNodes, op.Code) {
					r.Find(ServedRule, what(op)+" is refused", outcome.Bug, []uint64{op.Call},
						"%s called %s on %s at %s, which failed at %s: %s",
						checkers.ClientName(op.Client), what(op), Subject(op), op.CallAt, op.ReturnAt, op.Error)
				}
			}
		}
	})
}

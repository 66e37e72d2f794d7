package declared

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// The checkers of barriers and queues.
const (
	BarrierChecker = "barriers"
	ItemChecker    = "items"
)

// The threats under which checkers count those that lost their session.
const (
	HolderDeposed = "session lost while held"
	LeaderDeposed = "session lost while leading"
)

// The threats without which a pass must not claim that clients reconnect, that holders exclude each other, or that a failed
// call leaves nothing behind.
const (
	LockCallFailed = "lock call failed"
	Reconnected    = "client reconnected"
	Contended      = "competed with another process"
)

// Count returns what a history declares. Deposed is left to the caller, because only checkers know it.
func Count(log *history.Log) recorded.Recipes {
	var n recorded.Recipes
	for i := range log.Ops {
		switch op := &log.Ops[i]; {
		case op.Kind == history.Acquire && op.Status == history.OK:
			n.Attempts++
			n.Acquisitions++
		case op.Kind == history.Acquire, op.Kind == history.Phantom:
			n.Attempts++
		case op.Kind == history.EffectWrite && op.Version > 0:
			n.Updates++
		case op.Kind == history.Observation, op.Kind == history.Operation:
			n.OwnChecks++
		}
	}
	waits := 0 // one that never ends has no operation
	for i := range log.Facts {
		countFact(&n, log.Facts[i].Kind)
		if log.Facts[i].Kind == history.AcquireBegan {
			waits++
		}
	}
	n.Attempts = max(n.Attempts, waits)
	if n.Acquisitions > 0 && !hasRivals(log) {
		n.Unrivaled = n.Acquisitions
	}
	countLoad(log, &n)
	return n
}

// hasRivals reports whether two clients have asked for one lock, or two threads of a client at the same time. A client that was
// restarted while it held a lock is not its own rival.
func hasRivals(log *history.Log) bool {
	latest := map[string]*history.Op{}
	for i := range log.Ops {
		op := &log.Ops[i]
		if op.Kind != history.Acquire && op.Kind != history.Release {
			continue
		}
		if before := latest[op.Name]; before != nil {
			stillHeld := before.Kind == history.Acquire && before.Status == history.OK && op.Kind == history.Acquire
			if before.Client != op.Client || (stillHeld || before.Return > op.Call) && !restartsBetween(log, before, op) {
				return true
			}
		}
		latest[op.Name] = op
	}
	waitsElsewhere := func(f history.Fact) bool {
		return f.Kind == history.AcquireBegan && latest[string(f.Path)] != nil && latest[string(f.Path)].Client != f.Client
	}
	return slices.ContainsFunc(log.Facts, waitsElsewhere)
}

func restartsBetween(log *history.Log, before, after *history.Op) bool {
	return slices.ContainsFunc(log.Facts, func(f history.Fact) bool {
		return f.Kind == history.ClientStarted && f.Client == before.Client && before.Call < f.Seq && f.Seq < after.Call
	})
}

func countFact(n *recorded.Recipes, kind history.FactKind) {
	switch kind {
	case history.DeclaredNotLeader:
		n.Candidacies++
	case history.DeclaredLeader:
		n.Terms++
	case factkind.DeclaredArrived:
		n.Arrivals++
	case factkind.DeclaredPassed:
		n.Passes++
	case factkind.DeclaredLeaving:
		n.Leaving++
	case factkind.DeclaredLeft:
		n.Left++
	case factkind.DeclaredEnqueuing:
		n.Puts++
	case factkind.DeclaredEnqueued:
		n.Enqueued++
	case factkind.DeclaredProcessed:
		n.Processed++
	case history.DeclaredData, history.DeclaredChildren:
		n.Views++
	case history.DeclaredRegistered:
		n.Registrations++
	}
}

// Sum adds two counts, and changes neither. Nil stands for runs that are not about a user's recipes.
func Sum(a, b *recorded.Recipes) *recorded.Recipes {
	if a == nil || b == nil {
		return cmp.Or(a, b)
	}
	return &recorded.Recipes{
		Attempts: a.Attempts + b.Attempts, Acquisitions: a.Acquisitions + b.Acquisitions, Unrivaled: a.Unrivaled + b.Unrivaled,
		Candidacies: a.Candidacies + b.Candidacies, Terms: a.Terms + b.Terms, Deposed: a.Deposed + b.Deposed,
		Arrivals: a.Arrivals + b.Arrivals, Passes: a.Passes + b.Passes, Leaving: a.Leaving + b.Leaving, Left: a.Left + b.Left,
		Puts: a.Puts + b.Puts, Enqueued: a.Enqueued + b.Enqueued, Processed: a.Processed + b.Processed,
		Views: a.Views + b.Views, Registrations: a.Registrations + b.Registrations,
		Updates: a.Updates + b.Updates, OwnChecks: a.OwnChecks + b.OwnChecks,
		Requests: a.Requests + b.Requests, Burst: max(a.Burst, b.Burst),
		Properties: recorded.ListOf(SumProperties(recorded.Items(a.Properties), recorded.Items(b.Properties))),
		Excused:    recorded.ListOf(recorded.AddExcused(recorded.Items(a.Excused), recorded.Items(b.Excused)...)),
	}
}

// Nothing reports whether the programs could have declared a recipe, and declared nothing.
func Nothing(n *recorded.Recipes) bool { return n != nil && n.OwnChecks == 0 && !HasRecipe(n) }

// HasRecipe reports whether there is a recipe or a property.
func HasRecipe(n *recorded.Recipes) bool {
	holds := n.Attempts + n.Acquisitions + n.Candidacies + n.Terms
	flows := n.Arrivals + n.Passes + n.Leaving + n.Left + n.Puts + n.Enqueued + n.Processed
	return holds+flows+n.Views+n.Registrations+n.Updates+len(recorded.Items(n.Properties)) > 0
}

// OpenFlows reports whether a run has a barrier or a queue, and has not finished waiting for them.
func OpenFlows(log *history.Log) (open bool) {
	for i := range log.Facts {
		switch log.Facts[i].Kind {
		case factkind.DeclaredArrived, factkind.DeclaredEnqueuing, factkind.DeclaredEnqueued:
			open = true
		case factkind.FlowsAwaited:
			return false
		}
	}
	return open
}

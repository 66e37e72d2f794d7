package recipes

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/progress"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
)

const callsChecker = "recipe-calls"

// The rules that every recipe follows.
const (
	FailureRule   = "FAILURE"
	LostRule      = "LOST-SIGNAL"
	WatchLeftRule = "WATCH-LEFT"
	TaskLeftRule  = "TASK-LEFT"
	PollingRule   = "POLLING"
	ResultRule    = "RESULT"
)

// Intrusion is the operation in which a third party deletes nodes of a recipe.
const Intrusion = "intrude"

var callRules = []checkers.Rule{
	{ID: FailureRule, Checker: callsChecker, Class: outcome.Bug, Severity: checkers.Safety, Threat: GaveUp,
		Quote: "A recipe call survives connection losses, fails only for a reason that applies, and returns when its context ends."},
	{ID: LostRule, Checker: callsChecker, Class: outcome.Bug, Severity: checkers.Safety, Threat: ToldLost,
		Quote: "A holder is notified of a loss if, and only if, its session is in doubt or its node was deleted."},
	{ID: WatchLeftRule, Checker: callsChecker, Class: outcome.Bug, Severity: checkers.Progress, Threat: GaveUp,
		Quote: "A recipe removes each watch that it no longer waits for."},
	{ID: TaskLeftRule, Checker: callsChecker, Class: outcome.Bug, Severity: checkers.Progress, Threat: GaveUp,
		Quote: "The background tasks of a recipe end soon after it is released or closed."},
	{ID: PollingRule, Checker: callsChecker, Class: outcome.Bug, Severity: checkers.Progress, Threat: GaveUp,
		Quote: "A recipe waits for a change, and does not repeat a request in a tight loop."},
	{ID: ResultRule, Checker: callsChecker, Class: outcome.Bug, Severity: checkers.Safety, Threat: Contended,
		Quote: "The results of a recipe's methods agree with each other and with their documentation."},
}

// Calls checks what all recipes promise: their errors, deadlines, loss notifications, watches and tasks. It needs a
// history that was recorded in detail, and examines nothing in others.
func Calls(b progress.Bounds) checkers.Checker {
	return checkers.New(callsChecker, callRules, func(e *checkers.Evidence, r *checkers.Result) {
		if !inDetail(e.Log) {
			return
		}
		c := &calls{Result: r, e: e, d: progress.Find(e.Log, b)}
		c.unsteady = c.d.Unsteady()
		c.delayed = held.Union(c.unsteady, injected(e.Log))
		for i := range e.Ops {
			c.see(&e.Ops[i])
		}
		for i := range e.Ops {
			if op := &e.Ops[i]; ByRecipe(op) && op.Return != 0 && !plain(op) {
				c.checkDeadline(op)
				c.checkFailure(op)
			}
		}
		c.checkLosses()
		c.checkWatches()
		c.checkPolling()
	})
}

// inDetail reports whether a history was recorded in detail.
func inDetail(l *history.Log) bool {
	return slices.ContainsFunc(l.Ops, func(op history.Op) bool { return op.Source == history.FromClient })
}

// plain reports whether a program carries an operation out with the client alone, without a recipe. The set of a shared value
// has the token of an edition.
func plain(op *history.Op) bool {
	return slices.Contains([]string{Intrusion, counted, carryOut, "litter", "look", "replace", "delete"}, op.Name) || op.Name == "set" && op.Token == 0
}

type calls struct {
	*checkers.Result
	e          *checkers.Evidence
	d          *progress.Disturbances
	unsteady   held.Times
	delayed    held.Times    // unsteady, or requests of recipes were made to fail
	doubts     []*history.Op // the events in which a client stops counting on its session
	intrusions []*history.Op
}

func (c *calls) see(op *history.Op) {
	switch {
	case op.Source == history.FromClient && op.Name == history.SessionLost:
		c.doubts = append(c.doubts, op)
	case op.Source == history.FromClient && op.Name == history.TasksLeft:
		c.checkTasksLeft(op)
	case op.Kind == history.Recipe && op.Name == Intrusion:
		c.intrusions = append(c.intrusions, op)
	case op.Source == history.FromProgram:
		c.Examined(1)
		if op.Status != history.OK {
			c.Find(ResultRule, op.Name, outcome.Bug, []uint64{op.Call}, "%s expected at %s that %s, but got %s", checkers.ClientName(op.Client), op.CallAt, op.Name, op.Text)
		}
	}
}

// cleanup is how long a call may go on after its context has ended: a double barrier asks whether its round has begun.
const cleanup = 250 * time.Millisecond

func (c *calls) checkDeadline(op *history.Op) {
	c.Examined(1)
	took, limit, who := op.ReturnAt.Sub(op.CallAt), op.Limit(), checkers.ClientName(op.Client)
	late, early := limit > 0 && took > limit+cleanup, op.Failure() == history.GaveUp && (limit == 0 || took < limit)
	switch {
	case !late && !early, c.d.Mistimed(op.Client).Touches(op.CallAt, op.ReturnAt):
	case late:
		c.Find(FailureRule, what(op)+" outlasts its context", outcome.Bug, []uint64{op.Call},
			"%s called %s on %s at %s with a limit of %s, and it returned after %s", who, what(op), Subject(op), op.CallAt, limit, took)
	case !c.doubted(op.Client, 0, op.ReturnAt): // programs cancel what they do with a client whose session has ended
		c.Find(FailureRule, what(op)+" gives up early", outcome.Bug, []uint64{op.Call},
			"%s called %s on %s at %s, which failed after %s although its context had not ended: %s", who, what(op), Subject(op), op.CallAt, took, op.Error)
	}
}

func (c *calls) checkFailure(op *history.Op) {
	intruded := len(c.intrusions) > 0 && c.intrusions[0].Call < op.Return
	switch op.Failure() {
	case history.GaveUp:
		c.Threat(GaveUp, 1)
		return
	case "", history.Unavailable:
		return
	case history.NotAllowed:
		if refusedDuring(c.e.Log, op, op.ReturnAt) {
			return
		}
	case history.SessionOver, history.GrantLost:
		// An object that was opened in a session fails for good when that has ended.
		ended := c.doubted(op.Client, 0, op.ReturnAt) || len(c.e.Lost(op.Client, 0, op.Return)) > 0
		if ended || intruded && op.Failure() == history.GrantLost {
			return
		}
	}
	c.Find(FailureRule, what(op)+" fails: "+string(op.Failure()), outcome.Bug, []uint64{op.Call},
		"%s called %s on %s at %s, which failed at %s for no reason that the recipe allows: %s", checkers.ClientName(op.Client), what(op), Subject(op), op.CallAt, op.ReturnAt, op.Error)
}

// doubted reports whether a client stopped counting on a session between two instants.
func (c *calls) doubted(client int, from, to clock.Instant) bool {
	return slices.ContainsFunc(c.doubts, func(op *history.Op) bool { return op.Client == client && from <= op.CallAt && op.CallAt <= to })
}

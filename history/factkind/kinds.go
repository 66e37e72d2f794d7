package factkind

import "github.com/zoobreak/zoobreak/history"

// DeclaredPermits says that the lock named Path admits Guest.Permits holders at once.
const DeclaredPermits history.FactKind = "declared.permits"

// The facts of barriers and queues. Path is the name that the program gave, and Guest is always set.
const (
	DeclaredArrived history.FactKind = "declared.arrived" // the program waits at a barrier of Guest.Parties processes
	DeclaredPassed  history.FactKind = "declared.passed"  // the barrier let it through
	DeclaredLeaving history.FactKind = "declared.leaving" // it waits to leave a double barrier
	DeclaredLeft    history.FactKind = "declared.left"    // it has left

	DeclaredEnqueuing  history.FactKind = "declared.enqueuing"    // it is about to put the item Guest.Data into a queue
	DeclaredEnqueued   history.FactKind = "declared.enqueued"     // that put was acknowledged
	DeclaredProcessed  history.FactKind = "declared.processed"    // it has finished the work on the item Guest.Data
	DeclaredAtMostOnce history.FactKind = "declared.at-most-once" // no item of the queue may be processed twice

	// FlowsAwaited says that the programs have run on after the faults for their barriers and queues. One that has been stalled
	// for Guest.Patience is a finding.
	FlowsAwaited history.FactKind = "flows.awaited"
)

// What became of a server after the faults. Server is 0 in the facts about the whole system.
const (
	// ReadyAgain says that the server has passed its readiness check.
	ReadyAgain history.FactKind = "server.ready-again"
	// ReadyLate says that it was due at Guest.Since, and needed Guest.Patience more.
	ReadyLate history.FactKind = "server.ready-late"
	// NotReadyAgain says that the run has stopped waiting for it. Guest.Error says what is wrong.
	// Cause is Exited if the server is down, or keeps exiting.
	NotReadyAgain history.FactKind = "server.not-ready"
)

// RestAwaited says that the programs have run on since Guest.Since, because one kept repeating a write. Guest.Group.Count such
// writes at the end of that time are far more than a run without faults has.
const RestAwaited history.FactKind = "rest.awaited"

// Retired says that Client never starts again, because a deploy has started another instance in its place. It has stopped before.
const Retired history.FactKind = "process.retired"

// ThreadDelayed has Guest.Delay. It is no FaultOn, because a delay is too short to excuse what other faults do.
const ThreadDelayed history.FactKind = "thread.delayed"

// The facts of the fault lostreply. It has no FaultOn either, because the judge has one row for all that it excuses.
const (
	ReplyLost     history.FactKind = "reply.lost"         // Guest.Write has succeeded, and the connection was reset in place of its reply
	WriteRepeated history.FactKind = "reply.retried"      // the server has answered Guest.Write, which seems to be its retry
	NotResumed    history.FactKind = "reply.session-lost" // the session had expired before the client was back
)

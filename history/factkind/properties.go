package factkind

import "github.com/zoobreak/zoobreak/history"

// The statements of programs. Each has Guest.Statement.
const (
	DeclaredEventually history.FactKind = "declared.eventually" // a condition that must come to hold is now true or false
	DeclaredWithin     history.FactKind = "declared.within"     // something is due
	DeclaredHappened   history.FactKind = "declared.happened"   // it has happened
)

// The facts of a call that may fail only because of a fault. Each has Guest.Statement, and the call began at Guest.Since.
const (
	AttemptBegan     history.FactKind = "declared.attempt" // older plans leave it out after a success of that name
	AttemptSucceeded history.FactKind = "declared.attempt-ok"
	AttemptFailed    history.FactKind = "declared.attempt-failed" // with Guest.Error
	AttemptLeft      history.FactKind = "declared.attempt-left"   // by a panic or runtime.Goexit
)

// A program has made a statement that cannot be read. Guest.Data is what follows its first word.
const (
	UnreadableEventually history.FactKind = "unreadable.eventually"
	UnreadableWithin     history.FactKind = "unreadable.within"
	UnreadableHappened   history.FactKind = "unreadable.happened"
)

// PropertiesAwaited says that all programs have run on after the faults until now, for the times in Guest.Wait.
// A history without it cannot show that something never happens.
const PropertiesAwaited history.FactKind = "properties.awaited"

// TurnAwaited says that the programs have run on until now, because one kept a lock for which others waited. Guest.Patience is
// how long that may last.
const TurnAwaited history.FactKind = "turn.awaited"

// FailoverJudged says that locks and elections had to make progress while a minority of the servers was away, by the times
// in Guest.Wait.
const FailoverJudged history.FactKind = "failover.judged"

// A test of a framework begins to tear down, because it was told to stop.
const (
	TestInterrupted history.FactKind = "test.interrupted" // its library has raised an exception in it
	TestTearsDown   history.FactKind = "test.tears-down"  // its body has ended
)

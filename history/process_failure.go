package history

import (
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// ProcessFailed is the kind of fact that has a Guest.Failure. Its Client is the process, which may be a server.
const ProcessFailed FactKind = "process.failed"

// StackPrinted is the kind of fact whose Guest.Group is a thread of a real process that seemed to hang.
// It was asked for its stacks at Guest.Since.
const StackPrinted FactKind = "process.stack"

// ConnectionsListed has, in Guest.Connections, the TCP connections of a real process that may be stuck.
const ConnectionsListed FactKind = "process.connections"

// RecoveryOverdue says that the probe has not succeeded in the time that it had. It goes on for Guest.Patience, only to
// show whether the service recovers later.
const RecoveryOverdue FactKind = "recovery.overdue"

// FinalCheckEnded says that the final check of a scenario file, which began at Guest.Since, is over. It has succeeded unless
// there is a Guest.Failure.
const FinalCheckEnded FactKind = "final-check.ended"

// Connection is a TCP connection as its process sees it.
type Connection struct {
	Port   int    `json:"port"`             // of its own end
	Peer   string `json:"peer"`             // host and port
	Unread int    `json:"unread,omitempty"` // bytes that have arrived
	Ended  bool   `json:"ended,omitempty"`  // it is not established, or the peer has closed it
}

// ProcessFailure is something that a real process has done wrong.
type ProcessFailure struct {
	Kind FailureKind `json:"kind"`
	Exit string      `json:"exit,omitempty"` // of a crash: "exit code 1", "signal 11 (segmentation fault)"
	// Exception and Place are the type and the innermost function of the exception or panic that it printed last, if any.
	// The Place of a hang is the innermost function of the program or its libraries in which the main thread waits.
	Exception string `json:"exception,omitempty"`
	Place     string `json:"place,omitempty"`
	Message   string `json:"message,omitempty"`
	Assertion string `json:"assertion,omitempty"` // the name of the one that failed
	// Caller is the innermost function of the user's Java or Python code, unless that is Place.
	Caller string `json:"caller,omitempty"`
	// Deadlock says that the JVM which hangs has found one. Caller is then of one of its threads.
	Deadlock bool `json:"deadlock,omitempty"`
	// Error is the line with which a program that crashed said why, without its logger's prefix. It is empty if there is none.
	Error string `json:"error,omitempty"`
	// Reason, if set, is a later line that explains the crash better, as when Error is a warning. Signatures keep to Error.
	Reason string `json:"reason,omitempty"`
	// Code is the code that a server or the system gave Error, if Node.js has printed it: "57P03".
	Code string `json:"code,omitempty"`
	// Test is the first test that failed in a test runner, or the one in which it hangs.
	Test *FailedTest `json:"test,omitempty"`
	// Unfinished says that the program which hangs had to exit by itself, and so was sent no SIGTERM.
	Unfinished bool `json:"unfinished,omitempty"`
	// KeepsExiting says that the crash is that of a server which exits with 0 after each start.
	KeepsExiting bool `json:"keeps_exiting,omitempty"`
	// Away is the dependency that a server which crashed had to do without, if any.
	Away *recorded.Absence `json:"away,omitempty"`
	// ByPolicy says that a fault explains the exit, and that the server's restart policy is meant to handle it.
	ByPolicy bool `json:"by_policy,omitempty"`
	// Lost is set if a client has exited with an error code and no trace, because it had lost ZooKeeper.
	Lost *recorded.Loss `json:"lost,omitempty"`
	// After is set if the program was being stopped when it failed, and had not promised to end well.
	After recorded.Circumstance `json:"after,omitempty"`
	// Further says that the same test has another failure, which names it.
	Further bool `json:"further,omitempty"`
	// Refusal is the refused call from which the failure follows, if it does. It is then no finding.
	Refusal *Limit `json:"refusal,omitempty"`
}

// StorageError is an error about its files that a server logged after a restart, and not at its first start.
type StorageError struct {
	Server  int           `json:"server"`
	At      clock.Instant `json:"at"`
	Message string        `json:"message"`
	Fatal   bool          `json:"fatal,omitempty"` // the server calls it so
}

// FailedTest is a test that a test runner has reported as failed.
type FailedTest struct {
	Name    string   `json:"name"`
	Message string   `json:"message,omitempty"` // the exception or the failed assertion
	Report  []string `json:"report,omitempty"`  // the lines that the runner printed about it, with the traceback
	// Cause tells the failures of one test apart: the type of the exception, or the assertion. It has no values of the run.
	Cause string `json:"cause,omitempty"`
	// ReportedAt is when the runner began to print the report.
	ReportedAt clock.Instant `json:"reported_at,omitempty"`
	// Stack has the user's frames, innermost first, if the test has declared its failure.
	Stack []recorded.Line `json:"stack,omitempty"`
}

// FailureKind is the kind of a ProcessFailure, and the id of the rule that it breaks.
type FailureKind string

// The kinds of ProcessFailure.
const (
	Crashed         FailureKind = "process-crash"   // it failed or was killed by a signal
	DeclaredFailure FailureKind = "process-fail"    // it declared a failure
	Hung            FailureKind = "process-hang"    // it did not end after SIGTERM, or did not finish
	BadDeclaration  FailureKind = "bad-declaration" // it printed a declaration that cannot be read
)

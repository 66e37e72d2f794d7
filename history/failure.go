package history

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
)

// Failure is the kind of error with which a call ended. Only programs that draw deadlines record it.
type Failure string

// The kinds of failure.
const (
	GaveUp         Failure = "gave up"         // the context ended: by its deadline, or because it was canceled
	Unavailable    Failure = "unavailable"     // a refusal that the API documents, such as "the lock is held"
	ConnectionLost Failure = "connection lost" // the same call may succeed later
	SessionOver    Failure = "session over"    // the session expired, or the client was closed
	GrantLost      Failure = "grant lost"      // the caller's node was deleted
	WatchOver      Failure = "watch over"      // the watch has delivered its last event
	NotAllowed     Failure = "not allowed"     // an ACL refused a request
	Unforeseen     Failure = "other"           // any other error
)

// Limit returns the time after which the context of the call ended, or 0 if none is recorded.
func (op *Op) Limit() time.Duration {
	if op.Detail == nil {
		return 0
	}
	return time.Duration(op.Detail.Within)
}

// Failure returns how the call failed, or "" if it succeeded or none is recorded.
func (op *Op) Failure() Failure {
	if op.Detail == nil {
		return ""
	}
	return op.Detail.Failure
}

// Ended records the time limit and the failure of a call. It replaces the Detail, which copies of the Op may share.
func (op *Op) Ended(limit time.Duration, f Failure) {
	if limit == 0 && f == "" {
		return
	}
	var d Detail
	if op.Detail != nil {
		d = *op.Detail
	}
	d.Within, d.Failure = clock.Span(limit), f
	op.Detail = &d
}

// More sources of Event operations.
const (
	// FromClient events are steps of a built-in client. Their names follow.
	FromClient Source = "client"
	// FromProgram events are a program's own checks of a result. Name says what it expected, and Status whether that held.
	FromProgram Source = "program"
)

// The names of FromClient events.
const (
	ClientOpened     = "client opened"     // a new client replaces the previous one
	SessionLost      = "session in doubt"  // the Lost signal of Session fired
	ConnectionClosed = "connection closed" // the client's connection ended
	PartOfPacket     = "part of a packet"  // the client received bytes that complete no packet
	WatchRemoved     = "watch removed"     // the program removes Detail.Watch
	Dialing          = "dialing"           // the client opens a connection to server Value, of Version servers
	ProbeOpened      = "probe opened"      // a connection is established that asks whether a server is read-only
	ProbeAsked       = "probe asked"       // the client sends Text on it
	ProbeAnswered    = "probe answered"    // the client has received Text on it so far
	ProbeEnded       = "probe ended"       // either end has closed it
	RequestFailed    = "request failed"    // the plan fails or delays a request of a recipe, for Op.Limit; Code is set for a refusal
	TasksLeft        = "tasks left"        // lasts while recipes have tasks although the program has given them back; Text names the tasks
)

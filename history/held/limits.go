package held

import "time"

// These are the thresholds of time in the rules about users' programs. Those that grow with a session or a lease are computed
// by the run, which records them as history.Guest.Patience and Notice. Some decide how long a run lasts, so a change needs
// an engine rule.

// Holders.
const (
	// NoTime is the longest hold that counts as taking no time. A real process needs some between two lines.
	NoTime = 100 * time.Microsecond
	// Prompt is how long a running program may take to act on what its library already knows. A ZooKeeper client reports a
	// disconnect a third of a session before a rival can begin. A call that takes longer has kept its caller from acting.
	Prompt = 250 * time.Millisecond
	// Reaction is how long a program may take to act on its own timer, or to send its credentials again. Libraries look at
	// their deadlines about once a second, and the program may poll them as seldom.
	Reaction = 2 * time.Second
	// LateCallback is how long a program may lead by a callback that was queued before its session ended. The next corrects it.
	LateCallback = time.Second
)

// Waiters.
const (
	// BusyGap is the longest time between two turns at a lock that is plainly in use. Its undeclared waiters then prolong no run.
	BusyGap = 100 * time.Millisecond
	// Handover is how long a lock or an election may be vacant between two holders before that is worth watching.
	Handover = 2 * time.Second
	// RetryGap is the longest usual sleep between two attempts, to get a lock or a connection.
	RetryGap = 10 * time.Second
	// FlowHorizon is how long after the service is back a wait or a put may begin, and still be awaited. A program that loops
	// always has one under way, so there must be a limit. It is not zero, because a lost watch shows only at the next change.
	FlowHorizon = time.Second
)

// Users' conditions and deadlines.
const (
	// ElectionTime covers an election of the servers, and a library's pause between its rounds of connects.
	ElectionTime = 2 * time.Second
	// LeastRecovery is for services whose timeouts are short or unknown.
	LeastRecovery = 10 * time.Second
	// DeadlineHorizon is how long after the last recovery new deadlines are still awaited. They show a service that stays slow.
	DeadlineHorizon = 2 * time.Second
)

// Clients of a healthy service.
const (
	// ReplyTime is longer than a healthy server takes to answer.
	ReplyTime = time.Second
	// Recently is how long ago a client that is still trying to connect can have failed for the last time.
	Recently = 5 * time.Second
	// RejoinTime is how long a server that was down may still refuse clients when the service already answers.
	RejoinTime = 5 * time.Second
	// StormGap is the longest time from a reply to the next request that is no pause. Any deliberate sleep is longer.
	StormGap = 500 * time.Microsecond
	// StormTime is how long requests or dials without a pause must go on. A burst after a reconnect is shorter.
	StormTime = 3 * time.Second
	// LongBackoff exceeds a pause of five minutes. A program may rest for so long after an error, before its work counts as stopped.
	LongBackoff = 330 * time.Second
	// RestTime is for how long a suspicious client is watched: RejoinTime, and then enough for five slow attempts.
	RestTime = 20 * time.Second
)

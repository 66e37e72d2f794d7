package progress

import (
	"time"
)

// Bounds are the settings from which all time limits follow. They come from the plan, never from what the servers did.
type Bounds struct {
	Tick      time.Duration
	SyncLimit time.Duration // of silence between a leader and a learner
	InitLimit time.Duration // to join a leader
	Session   time.Duration // the longest timeout that a session is granted
	Append    time.Duration // the longest that an append to a file takes
}

// Usual returns the bounds of the built-in scenarios.
func Usual() Bounds {
	return Bounds{Tick: 500 * time.Millisecond, SyncLimit: 2 * time.Second, InitLimit: 5 * time.Second, Session: 4 * time.Second}
}

// detection is how long a broken connection can go unnoticed, by a server or by a client.
func (b Bounds) detection() time.Duration { return max(b.SyncLimit, b.Session) + 2*b.Tick }

// recovery is how long the servers may need after a fault: they notice that the leader is gone, and wait in vain for one
// that was elected on stale votes.
func (b Bounds) recovery() time.Duration { return b.SyncLimit + b.InitLimit + 3*b.Tick + b.disk() }

// relink is how much longer an election may take over connections that were dropped silently. They are idle between elections,
// so only a vote without an answer shows the loss. The server that asks replaces its connection after 3 s of resends, and the
// one that answers replaces its own at the next resend, 2 s later.
const relink = 5 * time.Second

// reply is how long a server may take for the next reply on a connection.
func (b Bounds) reply() time.Duration { return b.Tick + b.disk() }

// Call is how long a call that waits for no other client may take. It allows for a few replies and the pauses between retries.
func (b Bounds) Call() time.Duration { return 3*b.Tick + b.disk() }

// reconnect is how long a client may need for a connection: one attempt that hangs, the longest pause, and one that works.
func (b Bounds) reconnect() time.Duration { return b.Session/3 + time.Second + 2*b.reply() }

// disk allows for a snapshot, and for the transactions that queue behind it.
func (b Bounds) disk() time.Duration { return 100 * b.Append }

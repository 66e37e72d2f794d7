package fault

import (
	"cmp"
	"fmt"
)

// Event is what a clause can wait for.
type Event struct {
	Name    string
	Summary string
	By      Targets // AServer or AClient: who does it
}

// The events. Those of clients are operations that succeeded, those of servers are facts
// that they report, or that their machines notice.
const (
	OnAcquire     = "acquire"
	OnRelease     = "release"
	OnRead        = "read"
	OnWrite       = "write"
	OnUnsynced    = "unsynced"
	OnLogged      = "logged"
	OnCommitted   = "committed"
	OnUnapplied   = "unapplied"
	OnApplied     = "applied"
	OnLooking     = "looking"
	OnEstablished = "established"
	OnSynced      = "synced"
	OnRestored    = "restored"
	OnExpired     = "expired"
	OnStarted     = "started"
	OnStopped     = "stopped"
)

// The events of a message: one write to a connection between servers or clients, in any protocol. A Reset of the host that has
// the event breaks only that connection, after a part of the message has arrived.
const (
	OnSending   = "sending"
	OnReceiving = "receiving"
)

// OnUnusual is OnReceiving for a message of a rare size. Amid polls and heartbeats, that is often the one which brings work.
const OnUnusual = "unusual"

var events = []Event{
	{OnAcquire, "a client has acquired a lock, or declared that it leads", AClient},
	{OnRelease, "a client has released a lock", AClient},
	{OnRead, "a client has read a resource outside the service; a write may follow", AClient},
	{OnWrite, "a client has written to a resource outside the service", AClient},
	{OnUnsynced, "a server has unsynced data, and its disk starts a sync", AServer},
	{OnLogged, "a transaction is durable in a server's log", AServer},
	{OnCommitted, "a leader learns that a quorum has a transaction", AServer},
	{OnUnapplied, "a transaction is committed but not yet applied by the server", AServer},
	{OnApplied, "a transaction has changed a server's tree", AServer},
	{OnLooking, "a server begins an election", AServer},
	{OnEstablished, "a server has become leader, and may propose", AServer},
	{OnSynced, "a server has caught up with its leader, and serves", AServer},
	{OnRestored, "a server's tree is loaded at start, or replaced by its leader's", AServer},
	{OnExpired, "a leader expires a session", AServer},
	{OnStarted, "a server's process starts", AServer},
	{OnStopped, "a server's process ends", AServer},
	{OnRequest, "a guest has sent a ZooKeeper request or handshake; in a cluster, any data", AClient},
	{OnReplying, "a server has sent data to a client, which has not received it yet", AClient},
	{OnReply, "a client has received the reply to a ZooKeeper request or handshake; in a cluster, any data", AClient},
	{OnWatching, "a guest has set a watch, and is about to wait for it", AClient},
	{OnAuthenticating, "a guest has sent its credentials", AClient},
	{OnRewatching, "a guest has reconnected, and asks for its watches to be restored", AClient},
	{OnHolding, "a client has held a lock or led for three quarters of the previous term, or for a quarter of a session", AClient},
	{OnWaiting, "a guest waits for a ZooKeeper watch, and another has begun to wait behind it", AClient},
	{OnDiskCall, "crash point: a guest is about to change or sync its disk", AServer | AClient},
	{OnRenamed, "crash point: a guest has just renamed or deleted a file on its disk", AServer | AClient},
	{OnNetWrite, "crash point: a guest is about to write to a connection", AServer | AClient},
	{OnSyncPoint, "crash point: a guest server is about to lock a mutex or use a channel; only for stall with stage goroutine", AServer | AClient},
	{OnSending, "a host is sending a message; a reset of that host breaks the connection inside it", AServer | AClient},
	{OnReceiving, "a message is on its way to a host; a reset of that host breaks the connection inside it", AServer | AClient},
	{OnRacing, "a client is about to read or write a node, and no held request waits for that", AClient},
	{OnStaying, "a client has held a lock or led for half as long again as the shortest term so far, and for a second or a quarter of a session", AClient},
	{OnOutdated, "a write is on its way that a client of this follower is likely to read", AServer},
	{OnLookup, "a guest asks the name server, which has not answered yet", AClient},
	{OnUnusual, "a message is on its way to a host, and under a sixth of that host's messages have had its size", AServer | AClient},
}

// Events lists what a clause can wait for.
func Events() []Event { return events }

func event(name string) (Event, bool) {
	for _, e := range events {
		if e.Name == name {
			return e, true
		}
	}
	return Event{}, false
}

// Waits reports whether the clause waits for something to happen.
func (c Clause) Waits() bool { return c.On != "" }

// validateTrigger says what is wrong with On, Of and Nth, if anything is.
func (c Clause) validateTrigger() error {
	if err := cmp.Or(c.validateHold(), c.validateTakeover(), c.validateRequest()); err != nil {
		return err
	}
	e, ok := event(c.On)
	switch {
	case c.On == "" && c.Nth != 0, c.On != "" && c.Nth < 1:
		return fmt.Errorf("%s: a trigger needs a count from 1: on acquire 3", c.Kind)
	case c.On == "" && c.Of != (Who{}):
		return fmt.Errorf("%s: of %s: that needs a trigger, such as: on logged of %s 3", c.Kind, c.Of, c.Of)
	case c.On == "" && c.Who.Kind == "it":
		return fmt.Errorf("%s: \"it\" means the host that triggered the fault, and this fault has no trigger", c.Kind)
	case c.On == "":
		return nil
	case !ok:
		return fmt.Errorf("%s: no trigger is called %q; see: zoobreak list triggers", c.Kind, c.On)
	case c.Of != (Who{}) && (c.Of.Kind == "it" || c.Of.targets()&e.By == 0):
		return fmt.Errorf("%s: on %s of %s: %s", c.Kind, c.On, c.Of, map[Targets]string{AServer: "only a server does that", AClient: "only a client does that"}[e.By])
	}
	return nil
}

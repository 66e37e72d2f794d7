package client

import (
	"context"

	"github.com/zoobreak/zoobreak/wire"
)

// WatchMode is the kind of watch that AddWatch leaves.
type WatchMode uint8

// The modes.
const (
	WatchNode      WatchMode = iota // the node, and that children are created or deleted
	WatchRecursive                  // the node and all below it, each by its own path
)

func (m WatchMode) String() string { return named([]string{"node", "recursive"}, int(m)) }

// EventType says what a watch tells.
type EventType uint8

// The events.
const (
	NodeCreated EventType = iota + 1
	NodeDeleted
	NodeDataChanged
	NodeChildrenChanged
	// SessionChanged tells of the session, not of a node: see Event.State. It may come at any
	// time, and says nothing about nodes; but what was missed meanwhile is told on its own.
	SessionChanged
	// WatchGone is the last event of a watch that will tell no more although nothing was seen
	// of its node: it was removed, or the client's library lets go of watches (Policy).
	WatchGone
)

var eventNames = [...]string{
	NodeCreated: "created", NodeDeleted: "deleted", NodeDataChanged: "data changed", NodeChildrenChanged: "children changed",
	SessionChanged: "session changed", WatchGone: "watch gone",
}

func (e EventType) String() string { return named(eventNames[:], int(e)) }

// Event is what a watch tells. An event is an invitation to look again, not the state: more
// may have happened since.
type Event struct {
	Type  EventType
	Path  Path
	State State // of the session, when it came
	// Zxid is that of the change, or 0 if nobody says: servers before 3.9 do not, nor does one that
	// finds the change when the client comes back (ZOOKEEPER-4655), nor do all libraries.
	Zxid Zxid
}

// EventOf turns a server's notification into an event. It is for implementations of Client.
func EventOf(n wire.Notification) Event {
	e := Event{Path: n.Path, State: Connected, Zxid: max(0, n.Zxid)}
	switch n.Type {
	case wire.NodeCreated:
		e.Type = NodeCreated
	case wire.NodeDeleted:
		e.Type = NodeDeleted
	case wire.NodeDataChanged:
		e.Type = NodeDataChanged
	case wire.NodeChildrenChanged:
		e.Type = NodeChildrenChanged
	default:
		e.Type = WatchGone
	}
	return e
}

// Watch is a watch that was left at a server. It lives as long as its session, on whichever
// server that is.
type Watch interface {
	// Wait returns the next event. A watch that a read has left tells of one change and is
	// over; then, and after the end of its session, Wait returns ErrWatchOver.
	Wait(ctx context.Context) (Event, error)

	// Remove takes the watch away, at the server as well. Who waits for it is told WatchGone.
	Remove(ctx context.Context) error
}

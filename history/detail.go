package history

import (
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/wire"
)

// Waiting is the name of the event that a program waits for what a watch will tell: from when it
// begins to when it is told, or gives up (Fail). It is pending if nothing was ever told.
const Waiting = "waiting"

// AskedPath is the path that a create asked for: of a sequential node, that without the number.
func (d *Detail) AskedPath(made wire.Path) wire.Path {
	if d.Asked != "" {
		return d.Asked
	}
	return made
}

// Detail is what a call of client.Client asked for and what it was told, beyond what an Op says of
// all operations. Evidence that was recorded before there was one has none.
type Detail struct {
	Asked     wire.Path `json:"asked,omitempty"`      // create: the path that was asked for, if the node got another
	Mode      Mode      `json:"mode,omitempty"`       // create, addwatch
	TTLMillis int64     `json:"ttl_millis,omitempty"` // create: the time to live
	Needs     int32     `json:"needs,omitempty"`      // set, setacl, delete, check: the version that the node must have; -1: any
	ACL       string    `json:"acl,omitempty"`        // create, setacl, acl: who may do what; create: none if nobody said
	Stat      Stat      `json:"stat,omitzero"`        // of the node, from the answer
	Parts     []Part    `json:"parts,omitempty"`      // multi, multiread
	Watch     uint64    `json:"watch,omitempty"`      // events of watches: the position of the call that left it
	// TimeoutMillis is the session timeout that the service granted, in a session event or in a guest's handshake.
	TimeoutMillis int64 `json:"timeout_millis,omitempty"`
	// HeardAt is, for a connection of the wire, when the client last heard anything on it.
	HeardAt clock.Instant `json:"heard_at,omitempty"`
	// Closed says that the client's end of that connection is closed. It is recorded for guests, under Guest.HoldRules.
	Closed bool `json:"closed,omitempty"`
	// Requested is set in the Acquire of a process that holds several locks. It may have been granted from this position on.
	Requested uint64 `json:"requested,omitempty"`
	// OtherThread is set in a Release that was declared by another thread or goroutine than its grant.
	OtherThread bool `json:"other_thread,omitempty"`
	// Undelayed is set in a Release that was recorded at once, although its process was isolated.
	Undelayed bool `json:"undelayed,omitempty"`
	// Since is the zxid after which a guest's setWatches asks for the events that it has missed. Names has its paths.
	Since wire.Zxid `json:"since,omitempty"`
	// Within is the time after which the context of the call ended, and Failure how the call failed. See Op.Ended.
	Within  clock.Span `json:"within,omitempty"`
	Failure Failure    `json:"failure,omitempty"`
	// Names and Entries are the values that Op.Text and ACL display. Read them with Op.Names and
	// Detail.Grants, which also work on histories of earlier releases.
	Names   []string `json:"names,omitempty"`
	Entries []Grant  `json:"entries,omitempty"`
}

// Part is one operation of a multi, and its result. Of one that failed only the operation that was
// refused has a code.
type Part struct {
	Name string    `json:"name"`
	Path wire.Path `json:"path"`
	Text string    `json:"text,omitempty"` // what was read or written
	Code wire.Code `json:"code,omitempty"`
	Detail
}

// Grant is one entry of an ACL.
type Grant struct {
	Perms  int    `json:"perms"`
	Scheme string `json:"scheme"`
	ID     string `json:"id"`
}

// Mode is the kind of node that a create makes, or of watch that an addwatch leaves, by the name
// that package client has for it.
type Mode string

// Ephemeral reports whether the node ends with its session.
func (m Mode) Ephemeral() bool { return strings.HasPrefix(string(m), "ephemeral") }

// Sequential reports whether the node's name gets a number.
func (m Mode) Sequential() bool { return strings.Contains(string(m), "sequential") }

// Idle reports whether a server may remove the node by itself: a container, or one with a time to live.
func (m Mode) Idle() bool { return m == "container" || strings.HasSuffix(string(m), "ttl") }

// Recursive reports whether the watch is told of all below its node.
func (m Mode) Recursive() bool { return m == "recursive" }

// Stat is a wire.Stat that is short as JSON.
type Stat struct {
	Czxid          wire.Zxid      `json:"czxid,omitempty"`
	Mzxid          wire.Zxid      `json:"mzxid,omitempty"`
	Ctime          int64          `json:"ctime,omitempty"`
	Mtime          int64          `json:"mtime,omitempty"`
	Version        int32          `json:"version,omitempty"`
	Cversion       int32          `json:"cversion,omitempty"`
	Aversion       int32          `json:"aversion,omitempty"`
	EphemeralOwner wire.SessionID `json:"owner,omitempty"`
	DataLength     int32          `json:"length,omitempty"`
	NumChildren    int32          `json:"children,omitempty"`
	Pzxid          wire.Zxid      `json:"pzxid,omitempty"`
}

package checkers

import (
	"math"

	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/wire"
)

// Unended is the zxid of a change that did not happen within the log.
const Unended wire.Zxid = math.MaxInt64

// Ephemeral is one ephemeral node.
type Ephemeral struct {
	Path    string
	Session wire.SessionID
	// Zxid is the change that made it, and Ended the one that took it away. What else was there
	// with it, these tell: two changes can have one position.
	Zxid, Ended wire.Zxid
	// Created and Deleted are the positions by which these had happened: what clients were told,
	// and when, is compared with them.
	Created, Deleted uint64
	// Leftover: it lasted until its session ended, or is there at the end. A node that a
	// late request deleted was only slow to go.
	Leftover bool
}

// ThereAt reports whether the node is part of the state behind a change.
func (n *Ephemeral) ThereAt(z wire.Zxid) bool { return n.Zxid <= z && z < n.Ended }

// Ephemerals returns all ephemeral nodes, in the order in which the service created them.
func (e *Evidence) Ephemerals() []*Ephemeral {
	var all []*Ephemeral
	for _, n := range held.ReplayNodes(nil, e.Facts) {
		all = append(all, &Ephemeral{
			Path: string(n.Path), Session: n.Session, Zxid: wire.Zxid(n.Born), Ended: wire.Zxid(n.Ended),
			Created: n.Created, Deleted: n.Deleted, Leftover: n.Removal != held.ByRequest,
		})
	}
	return all
}

package reports

import (
	"fmt"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// sessionOwners maps a session to its client.
type sessionOwners map[wire.SessionID]int

// name returns that of a session's client. No client is seen with a session whose first reply was lost.
func (o sessionOwners) name(log *history.Log, s wire.SessionID) string {
	if client, known := o[s]; known {
		return log.HostName(client)
	}
	return "an unknown client"
}

// Owners maps each session to the first client seen with it.
func Owners(ops []history.Op) map[wire.SessionID]int {
	owner := map[wire.SessionID]int{}
	for i := range ops {
		op := &ops[i]
		if _, seen := owner[op.Session]; op.Session != 0 && !seen {
			owner[op.Session] = op.Client
		}
	}
	return owner
}

// endings describes the end of each session, by the position of the leader's decision. The facts in which the other
// servers repeat that decision are left out.
func (n *narrator) endings() map[uint64]string {
	first, expired := map[wire.SessionID]uint64{}, map[wire.SessionID]bool{}
	for i := range n.log.Facts {
		f := &n.log.Facts[i]
		expired[f.Session] = expired[f.Session] || f.Kind == history.SessionExpired
		if f.Kind == history.SessionClosing || f.Kind == history.SessionExpired {
			first[f.Session] = n.preferred(first[f.Session], f.Seq)
		}
	}
	texts := map[uint64]string{}
	for i := range n.log.Facts {
		f := &n.log.Facts[i]
		c, known := n.owner[f.Session]
		if !known || first[f.Session] != f.Seq || !n.clients[c] || f.Seq < n.from || f.Seq > n.to {
			continue
		}
		texts[f.Seq] = endText(f.Session, n.log.HostName(c), expired[f.Session])
	}
	return texts
}

// preferred chooses between two equivalent facts: the one that is evidence, or else the earlier one.
func (n *narrator) preferred(old, now uint64) uint64 {
	if old == 0 || n.evidence[now] && !n.evidence[old] {
		return now
	}
	return old
}

func endText(s wire.SessionID, owner string, expired bool) string {
	if expired {
		return fmt.Sprintf("expire %s's session %s", owner, s)
	}
	return fmt.Sprintf("close %s's session %s", owner, s)
}

// handshakeText describes the request that opens or resumes a session.
func handshakeText(op *history.Op) string {
	switch {
	case op.Status == history.OK:
		return "is connected in session " + op.Session.String()
	case op.Status == history.Fail:
		return "learns that its session " + op.Session.String() + " has expired"
	case op.Session == 0:
		return ended(op, "requests a new session", "")
	}
	return ended(op, "tries to resume session "+op.Session.String(), "")
}

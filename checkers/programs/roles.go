package programs

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
)

// ownNodes returns the ephemeral nodes that a client owns at or below the path of its declaration.
func (d *ledger) ownNodes(f *history.Fact, t *tree) []*history.Fact {
	return slices.DeleteFunc(t.nodes(f.Path), func(n *history.Fact) bool { return n.Session == 0 || d.OwnerOf(n) != f.Client })
}

// lostNode returns the deletion of the last such node, or nil if the client never had one.
func (d *ledger) lostNode(f *history.Fact, t *tree) *history.Fact {
	return t.lastChange(func(n *history.Fact) bool {
		return n.Guest.Missing && n.Session != 0 && d.OwnerOf(n) == f.Client && held.Within(n.Path, f.Path)
	})
}

func (d *ledger) checkRegistered(f *history.Fact, t *tree) *mismatch {
	switch own := d.ownNodes(f, t); len(own) {
	case 1:
		return nil
	case 0:
		m := &mismatch{RegisteredOnce, "not registered", fmt.Sprintf("%s owns no ephemeral node at or below %s", who(d, f.Client), f.Path), nil}
		if lost := d.lostNode(f, t); lost != nil {
			m.text, m.evidence = fmt.Sprintf("%s; its %s was deleted at %s", m.text, lost.Path, lost.At), []uint64{lost.Seq}
		} else if n := d.persistentInstead(f, t); n != nil {
			m.text, m.evidence = fmt.Sprintf("%s; its node %s exists but is persistent, so it would outlive the program", m.text, n.Path), []uint64{n.Seq}
		}
		return m
	default:
		return &mismatch{RegisteredOnce, registeredTwice, fmt.Sprintf("%s owns %d ephemeral nodes at or below %s, among them %s and %s",
			who(d, f.Client), len(own), f.Path, own[0].Path, own[1].Path), []uint64{own[0].Seq, own[1].Seq}}
	}
}

// persistentInstead returns the last change of the deepest persistent node that a client has created where it is
// registered, or nil.
func (d *ledger) persistentInstead(f *history.Fact, t *tree) (found *history.Fact) {
	for _, n := range t.nodes(f.Path) {
		if n.Session == 0 && d.wrote(f.Client, n) && (found == nil || len(n.Path) > len(found.Path)) {
			found = n
		}
	}
	if found == nil || len(t.nodes(found.Path)) > 1 {
		return nil
	}
	return found
}

// wrote reports whether a client asked for the creation of a node, or on another service for its last change.
func (d *ledger) wrote(client int, n *history.Fact) bool {
	return n.Service != nil && n.Service.By == client || slices.ContainsFunc(d.Ops, func(op history.Op) bool {
		return op.Client == client && op.Kind == history.Wire && held.IsCreate(&op) && op.Path == n.Path && op.Status != history.Fail
	})
}

// The shapes that other code looks for.
const (
	registeredTwice = "registered more than once"
	twoLeaders      = "two leaders"
	nodeIsGone      = "its node is gone"
	partitioned     = "it is partitioned"
)

func (d *ledger) checkLeader(f *history.Fact, t *tree) *mismatch {
	if lost := d.deposal(f, t); lost != nil {
		return &mismatch{LeaderNotified, nodeIsGone,
			fmt.Sprintf("%s still leads %s, although its node %s was deleted at %s", who(d, f.Client), f.Path, lost.Path, lost.At), []uint64{lost.Seq}}
	}
	if rival := d.rival(f, t); rival != nil {
		return &mismatch{LeaderNotified, twoLeaders,
			fmt.Sprintf("%s still leads %s since %s, although %s leads it since %s", who(d, f.Client), f.Path, f.At, who(d, rival.Client), rival.At), []uint64{rival.Seq}}
	}
	return nil
}

// deposal returns the deletion that has left a leader without a node, or nil.
func (d *ledger) deposal(f *history.Fact, t *tree) *history.Fact {
	if len(d.ownNodes(f, t)) > 0 {
		return nil
	}
	return d.lostNode(f, t)
}

// rival returns the first later declaration by which another client leads the same path, or nil. One that has lost its
// node is no rival: it is the one that is wrong.
func (d *ledger) rival(f *history.Fact, t *tree) *history.Fact {
	for _, o := range d.standing {
		if o.Kind == history.DeclaredLeader && o.Path == f.Path && o.Seq > f.Seq && d.deposal(o, t) == nil {
			return o
		}
	}
	return nil
}

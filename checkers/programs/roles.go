package programs

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history"
)

// ownNodes returns the ephemeral nodes that a client owns at or below the path of its declaration.
func (d *ledger) ownNodes(f *history.Fact, t *tree) []*history.Fact {
	return slices.DeleteFunc(t.nodes(f.Path), func(n *history.Fact) bool { return n.Session == 0 || d.owner(n) != f.Client })
}

// lostNode returns the deletion of the last such node, or nil if the client never had one.
func (d *ledger) lostNode(f *history.Fact, t *tree) *history.Fact {
	return t.lastChange(func(n *history.Fact) bool {
		return n.Guest.Missing && n.Session != 0 && d.owner(n) == f.Client && within(n.Path, f.Path)
	})
}

func (d *ledger) checkRegistered(f *history.Fact, t *tree) *mismatch {
	switch own := d.ownNodes(f, t); len(own) {
	case 1:
		return nil
	case 0:
		m := &mismatch{RegisteredOnce, "not registered", fmt.Sprintf("%s owns no ephemeral node at or below %s", who(f.Client), f.Path), nil}
		if lost := d.lostNode(f, t); lost != nil {
			m.text, m.evidence = fmt.Sprintf("%s; its %s was deleted at %s", m.text, lost.Path, lost.At), []uint64{lost.Seq}
		}
		return m
	default:
		return &mismatch{RegisteredOnce, registeredTwice, fmt.Sprintf("%s owns %d ephemeral nodes at or below %s, among them %s and %s",
			who(f.Client), len(own), f.Path, own[0].Path, own[1].Path), []uint64{own[0].Seq, own[1].Seq}}
	}
}

// The shapes that other code looks for.
const (
	registeredTwice = "registered more than once"
	twoLeaders      = "two leaders"
)

func (d *ledger) checkLeader(f *history.Fact, t *tree) *mismatch {
	if lost := d.deposal(f, t); lost != nil {
		return &mismatch{LeaderNotified, "its node is gone",
			fmt.Sprintf("%s still leads %s, although its node %s was deleted at %s", who(f.Client), f.Path, lost.Path, lost.At), []uint64{lost.Seq}}
	}
	if rival := d.rival(f, t); rival != nil {
		return &mismatch{LeaderNotified, twoLeaders,
			fmt.Sprintf("%s still leads %s since %s, although %s leads it since %s", who(f.Client), f.Path, f.At, who(rival.Client), rival.At), []uint64{rival.Seq}}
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

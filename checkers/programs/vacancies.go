package programs

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// vacancies returns the stalls of the elections that have a candidate and no leader, or that have lost a candidate for good.
func (m *moment) vacancies() (all []stall) {
	for _, path := range m.elections() {
		stalls := m.vacancy(path)
		if len(stalls) == 0 && m.holdRules {
			stalls = m.dropouts(path)
		}
		all = append(all, stalls...)
	}
	return all
}

// followers returns the running clients that have had a node in an election.
func (m *moment) followers() (clients []int) {
	for _, path := range m.elections() {
		for _, n := range m.nodes {
			if !slices.Contains(clients, n.client) && m.isRunning(n.client, n.opened) && m.standsIn(path, n) {
				clients = append(clients, n.client)
			}
		}
	}
	return clients
}

// elections returns the paths about which leadership was declared.
func (m *moment) elections() (paths []wire.Path) {
	for i := range m.Facts {
		if f := &m.Facts[i]; (f.Kind == history.DeclaredLeader || f.Kind == history.DeclaredNotLeader) && !slices.Contains(paths, f.Path) {
			paths = append(paths, f.Path)
		}
	}
	return paths
}

func (m *moment) vacancy(path wire.Path) []stall {
	s, vacant := stall{rule: LeaderElected, shape: "no leader"}, clock.Instant(0)
	for _, g := range m.grants {
		switch concerned := g.election && g.name == string(path); {
		case g.until == checkers.Endless && (concerned || !g.election && m.mayBlock(g, path, true)): // an election may also be declared as a lock
			return nil
		case concerned && m.timeOf(g.until) >= vacant:
			vacant, s.evidence = m.timeOf(g.until), []uint64{g.until}
		}
	}
	head, lost := m.candidates(path)
	switch s.text = fmt.Sprintf("no program leads %s", path); {
	case m.isHandover(vacant):
		return nil
	case head != nil:
		s.shape += outcome.Finer + "the first candidate does not lead"
		s.since = max(vacant, m.timeOf(head.created))
		m.blame(&s, head)
	case lost != nil && lost.removal == withData:
		s.shape += outcome.Finer + "no candidate joins again after a data loss"
		s.since, s.evidence = max(vacant, m.timeOf(lost.deleted)), append(s.evidence, lost.deleted)
		s.text += fmt.Sprintf("; the node %s of %s was lost with the servers' data at %s, and no program has a node now", lost.path, who(m, lost.client), m.timeOf(lost.deleted))
	case lost != nil:
		s.shape += outcome.Finer + "no candidate joins again after a session expiry"
		s.since, s.evidence = max(vacant, m.timeOf(lost.deleted)), append(s.evidence, lost.deleted)
		s.text += fmt.Sprintf("; the node %s of %s was deleted when its session expired at %s, and no program has a node now", lost.path, who(m, lost.client), m.timeOf(lost.deleted))
	default:
		s.since = vacant
		return m.deserted(path, s)
	}
	return []stall{s}
}

// candidates returns the oldest existing node of a running candidate, and the last node that one lost against its will and has
// not replaced. NotLeading alone makes no candidate, because it may also mean that the program has left the election.
func (m *moment) candidates(path wire.Path) (head, lost *ephemeral) {
	latest := map[int]bool{}
	for _, n := range slices.Backward(m.nodes) {
		if !m.isRunning(n.client, n.opened) || !m.standsIn(path, n) {
			continue
		}
		if n.exists() {
			head = n
		} else if !latest[n.client] && lost == nil && m.endedUnasked(n) {
			lost = n
		}
		latest[n.client] = true
	}
	return head, lost
}

// standsIn reports whether a node is a candidacy: it is beside that of a leader, or its owner has declared that it does not
// lead. Retract ends it.
func (m *moment) standsIn(path wire.Path, n *ephemeral) bool {
	if !within(n.path, path) {
		return false
	}
	declared := m.lastDeclaration(n.client, path)
	if declared != nil && declared.Kind == history.Retracted {
		return false
	}
	led := slices.DeleteFunc(slices.Clone(m.grants), func(g *grant) bool { return !g.election || g.name != string(path) || g.node == nil })
	if len(led) == 0 {
		return declared != nil
	}
	return slices.ContainsFunc(led, func(g *grant) bool { return g.node.dir() == n.dir() })
}

// lastDeclaration returns what the last incarnation of a client last declared about an election, or nil.
func (m *moment) lastDeclaration(client int, path wire.Path) *history.Fact {
	for i, born := len(m.Facts)-1, m.guest(client).born; i >= 0 && m.Facts[i].Seq > born; i-- {
		f := &m.Facts[i]
		if f.Client == client && f.Path == path && (f.Kind == history.Retracted || f.Kind == history.DeclaredLeader || f.Kind == history.DeclaredNotLeader) {
			return f
		}
	}
	return nil
}

// endedUnasked reports whether a ZooKeeper node went with an expiry or a data loss, and its owner had not tried to give it up.
func (m *moment) endedUnasked(n *ephemeral) bool {
	expired := func(f history.Fact) bool { return f.Kind == history.SessionExpired && f.Session == n.session }
	resigns := func(op history.Op) bool {
		inTime := op.Call < n.deleted || !m.holdRules
		return inTime && op.Kind == history.Wire && op.Session == n.session && (isClose(&op) || op.Name == wire.OpDelete.String() && op.Path == n.path)
	}
	return (n.removal == withData || n.removal == withSession && slices.ContainsFunc(m.Facts, expired)) && !slices.ContainsFunc(m.Ops, resigns)
}

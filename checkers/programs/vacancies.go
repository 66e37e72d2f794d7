package programs

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// vacancies returns the stalls of the elections that have a candidate and no leader, or that have lost a candidate for good.
func (m *moment) vacancies() (all []stall) {
	for _, path := range m.elections() {
		stalls := m.vacancy(path)
		if len(stalls) == 0 && m.HoldRules {
			stalls = m.dropouts(path)
		}
		for _, s := range stalls {
			s.Name = string(path)
			all = append(all, s)
		}
	}
	return all
}

// followers returns the running clients that have had a node in an election.
func (m *moment) followers() (clients []int) {
	for _, path := range m.elections() {
		for _, n := range m.Nodes() {
			if !slices.Contains(clients, n.Client) && m.IsRunning(n.Client, n.Opened) && m.standsIn(path, n) {
				clients = append(clients, n.Client)
			}
		}
	}
	return clients
}

// elections returns the paths about which leadership was declared.
func (m *moment) elections() []wire.Path { return electionsIn(m.Facts) }

func electionsIn(facts []history.Fact) (paths []wire.Path) {
	for i := range facts {
		if f := &facts[i]; (f.Kind == history.DeclaredLeader || f.Kind == history.DeclaredNotLeader) && !slices.Contains(paths, f.Path) {
			paths = append(paths, f.Path)
		}
	}
	return paths
}

func (m *moment) vacancy(path wire.Path) []stall {
	s, vacant := stall{rule: LeaderElected, shape: "no leader"}, clock.Instant(0)
	for _, g := range m.Holds() {
		switch concerned := g.Election && g.Name == string(path); {
		case g.Until == checkers.Endless && (concerned || !g.Election && m.MayBlock(g, path, true)): // an election may also be declared as a lock
			return nil
		case concerned && m.TimeOf(g.Until) >= vacant:
			vacant, s.evidence = m.TimeOf(g.Until), []uint64{g.Until}
		}
	}
	head, lost := m.candidates(path)
	switch s.text = fmt.Sprintf("no program leads %s", path); {
	case m.isHandover(vacant):
		return nil
	case head != nil:
		s.shape += outcome.Finer + "the first candidate does not lead"
		s.since = max(vacant, m.TimeOf(head.Created))
		m.blame(&s, head)
	case lost != nil && lost.Removal == held.WithData:
		s.shape += outcome.Finer + "no candidate joins again after a data loss"
		s.since, s.evidence = max(vacant, m.TimeOf(lost.Deleted)), append(s.evidence, lost.Deleted)
		s.text += fmt.Sprintf("; the node %s of %s was lost with the servers' data at %s, and no program has a node now", lost.Path, who(m, lost.Client), m.TimeOf(lost.Deleted))
	case lost != nil:
		s.shape += outcome.Finer + "no candidate joins again after a session expiry"
		s.since, s.evidence = max(vacant, m.TimeOf(lost.Deleted)), append(s.evidence, lost.Deleted)
		s.text += fmt.Sprintf("; the node %s of %s was deleted when its session expired at %s, and no program has a node now", lost.Path, who(m, lost.Client), m.TimeOf(lost.Deleted))
	default:
		s.since = vacant
		return m.deserted(path, s)
	}
	return []stall{s}
}

// candidates returns the oldest existing node of a running candidate, and the last node that one lost against its will and has
// not replaced. NotLeading alone makes no candidate, because it may also mean that the program has left the election.
func (m *moment) candidates(path wire.Path) (head, lost *held.Node) {
	latest := map[int]bool{}
	for _, n := range slices.Backward(m.Nodes()) {
		if !m.IsRunning(n.Client, n.Opened) || !m.standsIn(path, n) {
			continue
		}
		if n.Exists() {
			head = n
		} else if !latest[n.Client] && lost == nil && m.EndedUnasked(n) {
			lost = n
		}
		latest[n.Client] = true
	}
	return head, lost
}

// standsIn reports whether a node is a candidacy: it is beside that of a leader, or its owner has declared that it does not
// lead. Retract ends it.
func (m *moment) standsIn(path wire.Path, n *held.Node) bool {
	if !held.Within(n.Path, path) {
		return false
	}
	declared := m.lastDeclaration(n.Client, path)
	if declared != nil && declared.Kind == history.Retracted {
		return false
	}
	led := slices.DeleteFunc(slices.Clone(m.Holds()), func(g *held.Hold) bool { return !g.Election || g.Name != string(path) || g.Node() == nil })
	if len(led) == 0 {
		return declared != nil
	}
	return slices.ContainsFunc(led, func(g *held.Hold) bool { return g.Node().Dir() == n.Dir() })
}

// lastDeclaration returns what the last incarnation of a client last declared about an election, or nil.
func (m *moment) lastDeclaration(client int, path wire.Path) *history.Fact {
	for i, born := len(m.Facts)-1, m.Process(client).Born; i >= 0 && m.Facts[i].Seq > born; i-- {
		f := &m.Facts[i]
		if f.Client == client && f.Path == path && (f.Kind == history.Retracted || f.Kind == history.DeclaredLeader || f.Kind == history.DeclaredNotLeader) {
			return f
		}
	}
	return nil
}

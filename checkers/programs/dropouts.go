package programs

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// lastCandidacies returns the last node that each client's last incarnation has had in an election, newest first.
func (m *moment) lastCandidacies(path wire.Path) (all []*ephemeral) {
	for _, n := range slices.Backward(m.nodes) {
		if m.isCurrent(n) && !slices.ContainsFunc(all, func(o *ephemeral) bool { return o.client == n.client }) && m.standsIn(path, n) {
			all = append(all, n)
		}
	}
	return all
}

// dropouts returns the stalls of the running candidates that lost their node to an expiry, and have done nothing since. Another
// may lead now, but the election runs out of candidates once each has had an expiry.
func (m *moment) dropouts(path wire.Path) (all []stall) {
	for _, n := range m.lastCandidacies(path) {
		if n.removal != withSession || !m.isRunning(n.client, n.opened) || m.leads(n.client) || !m.endedUnasked(n) {
			continue
		}
		// The owner of a shard may rightly wait for an assignment elsewhere, so any watch counts.
		later := m.requestsBetween(n.client, n.created, checkers.Endless)
		reconnects := func(op *history.Op) bool { return isHandshake(op) && isAnswered(op) && op.Return > n.deleted }
		stands := func(op *history.Op) bool {
			polls := isRead(op) && m.now.Sub(op.CallAt) <= retryGap
			return op.Session != n.session && (op.Watches || polls || op.Path != "" && within(op.Path, path))
		}
		if slices.ContainsFunc(later, reconnects) && !slices.ContainsFunc(later, stands) {
			all = append(all, stall{
				rule: LeaderElected, shape: "a candidate does not join again after a session expiry",
				since: m.timeOf(n.deleted), evidence: []uint64{n.created, n.deleted},
				text: fmt.Sprintf("%s has sent no request about %s since its node %s was deleted with its session at %s",
					who(m, n.client), path, n.path, m.timeOf(n.deleted)),
			})
		}
	}
	return all
}

func (m *moment) leads(client int) bool {
	return slices.ContainsFunc(m.grants, func(g *grant) bool { return g.election && g.client == client && g.until == checkers.Endless })
}

// deserted completes the stall of an election that has no leader, and in which no running program has a node or has lost one.
func (m *moment) deserted(path wire.Path, s stall) []stall {
	for _, w := range m.undeclaredWaiters(true) {
		declared := m.lastDeclaration(w.Client, path)
		if w.Path == path && (declared == nil || declared.Kind != history.Retracted) {
			s.shape += outcome.Finer + "a candidate waits"
			s.since, s.evidence = max(s.since, w.At), append(s.evidence, w.Seq)
			s.text += fmt.Sprintf("; %s has waited for it since %s", who(m, w.Client), w.At)
			return []stall{s}
		}
	}
	// Programs may lead for one term and return. So a return counts only if expiries ended every candidacy, and there were several.
	nodes := m.lastCandidacies(path)
	resigned := func(n *ephemeral) bool { return m.guest(n.client).returned == nil || !m.endedUnasked(n) }
	if !m.holdRules || len(nodes) < 2 || slices.ContainsFunc(nodes, resigned) {
		return nil
	}
	s.shape += outcome.Finer + "the candidates returned after a session expiry"
	for _, n := range nodes {
		returned := m.guest(n.client).returned
		s.since, s.evidence = max(s.since, returned.At), append(s.evidence, n.deleted, returned.Seq)
		s.text += fmt.Sprintf("; %s lost its session at %s and returned at %s", who(m, n.client), m.timeOf(n.deleted), returned.At)
	}
	return []stall{s}
}

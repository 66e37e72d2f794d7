package programs

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

const dropsOut = "a candidate does not join again after a session expiry"

// lastCandidacies returns the last node that each client's last incarnation has had in an election, newest first.
func (m *moment) lastCandidacies(path wire.Path) (all []*ephemeral) {
	for _, n := range slices.Backward(m.nodes) {
		if m.isCurrent(n) && !slices.ContainsFunc(all, func(o *ephemeral) bool { return o.client == n.client }) && m.standsIn(path, n) {
			all = append(all, n)
		}
	}
	return all
}

// dropouts returns the stalls of the running candidates that lost their node to an expiry, and now sit idle. Another
// may lead now, but the election runs out of candidates once each has had an expiry.
func (m *moment) dropouts(path wire.Path) (all []stall) {
	for _, n := range m.lastCandidacies(path) {
		if n.removal != withSession || !m.isRunning(n.client, n.opened) || m.leads(n.client) || !m.endedUnasked(n) {
			continue
		}
		if !m.idlesAfter(n, path) {
			continue
		}
		s := stall{rule: LeaderElected, shape: dropsOut, since: m.timeOf(n.deleted), evidence: []uint64{n.created, n.deleted}}
		lost := fmt.Sprintf("its node %s was deleted with its session at %s", n.path, s.since)
		s.text = fmt.Sprintf("%s has sent no request about %s since %s", who(m, n.client), path, lost)
		if op := m.lastRequestIn(n.client, path); op != nil && op.Call > n.deleted {
			s.since, s.evidence = op.CallAt, append(s.evidence, op.Call)
			s.text = fmt.Sprintf("%s has no node and no watch in %s since %s; its last request there was %s at %s",
				who(m, n.client), path, lost, op.Name, op.CallAt)
		}
		all = append(all, s)
	}
	if len(all) > 0 {
		return all
	}
	return m.sleepingFollowers(path)
}

// idlesAfter reports whether the owner of an expired node has reached a server again, but neither watches nor polls. The owner of
// a shard may rightly wait for an assignment elsewhere, so any watch counts, except at placesBeside. So does a write in the election.
func (m *moment) idlesAfter(n *ephemeral, election wire.Path) bool {
	requests := m.requestsBetween(n.client, m.guest(n.client).born, checkers.Endless)
	reconnects := func(op *history.Op) bool { return isHandshake(op) && isAnswered(op) && op.Return > n.deleted }
	others := m.placesBeside(n, election)
	stands := func(op *history.Op) bool {
		if op.Session == n.session || slices.ContainsFunc(others, func(p place) bool { return within(op.Path, p.path) }) {
			return false
		}
		if op.Call < n.created { // perhaps on a second connection
			return m.stillWatches(op)
		}
		inElection := op.Path != "" && within(op.Path, election)
		polls := (isRead(op) || inElection) && m.now.Sub(op.CallAt) <= retryGap
		return op.Watches || polls || inElection && !isRead(op) && op.Status == history.OK
	}
	return slices.ContainsFunc(requests, reconnects) && !slices.ContainsFunc(requests, stands)
}

// placesBeside returns the other locks and elections in which a candidate had a node at the same time. It has not moved on to those.
func (m *moment) placesBeside(n *ephemeral, election wire.Path) (all []place) {
	for _, r := range m.several {
		beside := func(o *ephemeral) bool {
			return o.client == n.client && o.created < n.deleted && n.created < o.deleted && r.has(o.path)
		}
		if r.path != "" && !within(r.path, election) && !within(election, r.path) && slices.ContainsFunc(m.nodes, beside) {
			all = append(all, r.place)
		}
	}
	return all
}

// sleepingFollowers is dropouts for an election with a single node, whose followers only watch it.
func (m *moment) sleepingFollowers(path wire.Path) (all []stall) {
	for _, w := range m.undeclaredWaiters(true) {
		watch := m.lastRequestIn(w.Client, path)
		if w.Path != path || watch == nil || m.leads(w.Client) || m.hasRetracted(w.Client, path) || !m.sleepsThroughExpiry(watch) {
			continue
		}
		all = append(all, stall{
			rule: LeaderElected, shape: dropsOut, since: watch.CallAt, evidence: []uint64{w.Seq, watch.Call},
			text: fmt.Sprintf("%s has lost the session in which it watched %s, and has sent no request since", who(m, w.Client), watch.Path),
		})
	}
	return all
}

// lastRequestIn returns a client's last request at or below a path, or nil.
func (m *moment) lastRequestIn(client int, path wire.Path) *history.Op {
	return last(m.requestsBetween(client, m.guest(client).born, checkers.Endless), func(op *history.Op) bool {
		return op.Path != "" && within(op.Path, path)
	})
}

func (m *moment) hasRetracted(client int, path wire.Path) bool {
	declared := m.lastDeclaration(client, path)
	return declared != nil && declared.Kind == history.Retracted
}

// followerQuitAtExpiry reports whether a follower has returned after the session expired in which it
// last watched an election.
func (m *moment) followerQuitAtExpiry(path wire.Path) bool {
	return slices.ContainsFunc(m.guests, func(g *guest) bool {
		watch := m.lastRequestIn(g.client, path)
		if g.returned == nil || watch == nil || !watch.Watches || m.hasRetracted(g.client, path) {
			return false
		}
		stood := slices.ContainsFunc(m.requestsBetween(g.client, g.born, watch.Call), func(op *history.Op) bool {
			return isCreate(op) && op.Path == watch.Path
		})
		return stood && !m.ledAfter(g.client, watch.Call) && slices.ContainsFunc(m.Facts, func(f history.Fact) bool {
			return f.Kind == history.SessionExpired && f.Session == watch.Session && f.Seq < g.returned.Seq
		})
	})
}

func (m *moment) leads(client int) bool {
	return slices.ContainsFunc(m.grants, func(g *grant) bool { return g.election && g.client == client && g.until == checkers.Endless })
}

// quitBeforeItsTerm reports whether there were several candidates, and one of them did not lead in its last candidacy.
func (m *moment) quitBeforeItsTerm(path wire.Path, nodes []*ephemeral) bool {
	neverLed := func(n *ephemeral) bool { return !m.ledAfter(n.client, n.created) }
	return len(nodes) > 1 && slices.ContainsFunc(nodes, neverLed) || len(nodes) > 0 && m.followerQuitAtExpiry(path)
}

func (m *moment) ledAfter(client int, position uint64) bool {
	return slices.ContainsFunc(m.grants, func(g *grant) bool { return g.election && g.client == client && g.until > position })
}

// deserted completes the stall of an election that has no leader, and in which no running program has a node or has lost one.
func (m *moment) deserted(path wire.Path, s stall) []stall {
	for _, w := range m.undeclaredWaiters(true) {
		if w.Path == path && !m.hasRetracted(w.Client, path) {
			s.shape += outcome.Finer + "a candidate waits"
			s.since, s.evidence = max(s.since, w.At), append(s.evidence, w.Seq)
			s.text += fmt.Sprintf("; %s has waited for it since %s", who(m, w.Client), w.At)
			return []stall{s}
		}
	}
	// Programs may lead for one term and return. So a return counts only if expiries ended every candidacy, one before its term.
	nodes := m.lastCandidacies(path)
	resigned := func(n *ephemeral) bool { return m.guest(n.client).returned == nil || !m.endedUnasked(n) }
	if !m.holdRules || !m.quitBeforeItsTerm(path, nodes) || slices.ContainsFunc(nodes, resigned) {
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

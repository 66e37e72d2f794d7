package programs

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

const dropsOut = "a candidate does not join again after a session expiry"

// lastCandidacies returns the last node that each client's last incarnation has had in an election, newest first.
func (m *moment) lastCandidacies(path wire.Path) (all []*held.Node) {
	for _, n := range slices.Backward(m.Nodes()) {
		if m.IsCurrent(n) && !slices.ContainsFunc(all, func(o *held.Node) bool { return o.Client == n.Client }) && m.standsIn(path, n) {
			all = append(all, n)
		}
	}
	return all
}

// dropouts returns the stalls of the running candidates that lost their node to an expiry, and now sit idle. Another
// may lead now, but the election runs out of candidates once each has had an expiry.
func (m *moment) dropouts(path wire.Path) (all []stall) {
	for _, n := range m.lastCandidacies(path) {
		if n.Removal != held.WithSession || !m.IsRunning(n.Client, n.Opened) || m.leads(n.Client) || !m.EndedUnasked(n) {
			continue
		}
		if !m.idlesAfter(n, path) {
			continue
		}
		s := stall{rule: LeaderElected, shape: dropsOut, since: m.TimeOf(n.Deleted), evidence: []uint64{n.Created, n.Deleted}}
		lost := fmt.Sprintf("its node %s was deleted with its session at %s", n.Path, s.since)
		s.text = fmt.Sprintf("%s has sent no request about %s since %s", who(m, n.Client), path, lost)
		if op := m.lastRequestIn(n.Client, path); op != nil && op.Call > n.Deleted {
			s.since, s.evidence = op.CallAt, append(s.evidence, op.Call)
			s.text = fmt.Sprintf("%s has no node and no watch in %s since %s; its last request there was %s at %s",
				who(m, n.Client), path, lost, op.Name, op.CallAt)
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
func (m *moment) idlesAfter(n *held.Node, election wire.Path) bool {
	requests := m.Requests(n.Client, m.Process(n.Client).Born, checkers.Endless)
	reconnects := func(op *history.Op) bool { return held.IsHandshake(op) && held.IsAnswered(op) && op.Return > n.Deleted }
	others := m.placesBeside(n, election)
	stands := func(op *history.Op) bool {
		if op.Session == n.Session || slices.ContainsFunc(others, func(p held.Place) bool { return held.Within(op.Path, p.Path) }) {
			return false
		}
		if op.Call < n.Created { // perhaps on a second connection
			return m.StillWatches(op)
		}
		inElection := op.Path != "" && held.Within(op.Path, election)
		polls := (held.IsRead(op) || inElection) && m.now.Sub(op.CallAt) <= held.RetryGap
		return op.Watches || polls || inElection && !held.IsRead(op) && op.Status == history.OK
	}
	return slices.ContainsFunc(requests, reconnects) && !slices.ContainsFunc(requests, stands)
}

// placesBeside returns the other locks and elections in which a candidate had a node at the same time. It has not moved on to those.
func (m *moment) placesBeside(n *held.Node, election wire.Path) (all []held.Place) {
	for _, r := range m.Several() {
		beside := func(o *held.Node) bool {
			return o.Client == n.Client && o.Created < n.Deleted && n.Created < o.Deleted && r.Has(o.Path)
		}
		if r.Path != "" && !held.Within(r.Path, election) && !held.Within(election, r.Path) && slices.ContainsFunc(m.Nodes(), beside) {
			all = append(all, r.Place)
		}
	}
	return all
}

// sleepingFollowers is dropouts for an election with a single node, whose followers only watch it.
func (m *moment) sleepingFollowers(path wire.Path) (all []stall) {
	for _, w := range m.InferredWaits(true, m.now) {
		watch := m.lastRequestIn(w.Client, path)
		if w.Path != path || watch == nil || m.leads(w.Client) || m.hasRetracted(w.Client, path) {
			continue
		}
		if !m.SleepsThroughExpiry(watch) || m.StillWatches(watch) { // a process can have several sessions at once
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
	return held.Last(m.Requests(client, m.Process(client).Born, checkers.Endless), func(op *history.Op) bool {
		return op.Path != "" && held.Within(op.Path, path)
	})
}

func (m *moment) hasRetracted(client int, path wire.Path) bool {
	declared := m.lastDeclaration(client, path)
	return declared != nil && declared.Kind == history.Retracted
}

// followerQuitAtExpiry reports whether a follower has returned after the session expired in which it
// last watched an election.
func (m *moment) followerQuitAtExpiry(path wire.Path) bool {
	return slices.ContainsFunc(m.Processes, func(g *held.Process) bool {
		watch := m.lastRequestIn(g.Client, path)
		if g.Returned == nil || watch == nil || !watch.Watches || m.hasRetracted(g.Client, path) {
			return false
		}
		stood := slices.ContainsFunc(m.Requests(g.Client, g.Born, watch.Call), func(op *history.Op) bool {
			return held.IsCreate(op) && op.Path == watch.Path
		})
		return stood && !m.ledAfter(g.Client, watch.Call) && precedes(m.Session(watch.Session).Expired, g.Returned)
	})
}

func (m *moment) leads(client int) bool {
	return slices.ContainsFunc(m.Holds(), func(g *held.Hold) bool { return g.Election && g.Client == client && g.Until == checkers.Endless })
}

// quitBeforeItsTerm reports whether there were several candidates, and one of them did not lead in its last candidacy.
func (m *moment) quitBeforeItsTerm(path wire.Path, nodes []*held.Node) bool {
	neverLed := func(n *held.Node) bool { return !m.ledAfter(n.Client, n.Created) }
	return len(nodes) > 1 && slices.ContainsFunc(nodes, neverLed) || len(nodes) > 0 && m.followerQuitAtExpiry(path)
}

func (m *moment) ledAfter(client int, position uint64) bool {
	return slices.ContainsFunc(m.Holds(), func(g *held.Hold) bool { return g.Election && g.Client == client && g.Until > position })
}

// deserted completes the stall of an election that has no leader, and in which no running program has a node or has lost one.
func (m *moment) deserted(path wire.Path, s stall) []stall {
	for _, w := range m.InferredWaits(true, m.now) {
		if w.Path == path && !m.hasRetracted(w.Client, path) {
			s.shape += outcome.Finer + "a candidate waits"
			s.since, s.evidence = max(s.since, w.At), append(s.evidence, w.Seq)
			s.text += fmt.Sprintf("; %s has waited for it since %s", who(m, w.Client), w.At)
			return []stall{s}
		}
	}
	// Programs may lead for one term and return. So a return counts only if expiries ended every candidacy, one before its term.
	nodes := m.lastCandidacies(path)
	resigned := func(n *held.Node) bool { return m.Process(n.Client).Returned == nil || !m.EndedUnasked(n) }
	if !m.HoldRules || !m.quitBeforeItsTerm(path, nodes) || slices.ContainsFunc(nodes, resigned) {
		return nil
	}
	s.shape += outcome.Finer + "the candidates returned after a session expiry"
	for _, n := range nodes {
		returned := m.Process(n.Client).Returned
		s.since, s.evidence = max(s.since, returned.At), append(s.evidence, n.Deleted, returned.Seq)
		s.text += fmt.Sprintf("; %s lost its session at %s and returned at %s", who(m, n.Client), m.TimeOf(n.Deleted), returned.At)
	}
	return []stall{s}
}

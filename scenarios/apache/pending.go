package apache

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/node/quorum"
	"github.com/zoobreak/zoobreak/wire"
)

// The steps of this file say what has gone wrong with a reconfiguration that was proposed and not committed. They are no
// findings, and name the ones that follow.
const (
	forgetsConfig  step = "proposed configuration forgotten"
	observerAcks   step = "observer acknowledges unlogged history"
	strandedEarly  step = "kept out by a proposed configuration"
	strandedAhead  step = "kept out by a forgotten configuration"
	waitsForVoters step = "reconfiguration waits for a voter"
)

// proposal is what a server has made of a proposed configuration. Each field is a version.
type proposal struct {
	read      wire.Zxid // from nextConfig, by its latest start
	forgotten wire.Zxid // its start before that had read it, and the latest has not
	activated wire.Zxid // before it was committed
}

// noteNextConfig is called before a restarted server reads its disk.
func (s *server) noteNextConfig() {
	text, _ := s.disk.ReadFile(nextConfig) // usually there is none
	if c := parseMembers(text); c != nil {
		s.proposal.read = c.Version
	} else if s.proposal.read > 0 {
		s.proposal.forgotten, s.proposal.read = s.proposal.read, 0
	}
}

// checkForgotten takes the configuration of a leader that has just been established.
func (o *Observer) checkForgotten(leader int, c *quorum.Config) {
	if v := o.servers[leader-1].proposal.forgotten; c.Version < v && slices.Contains(o.order.path(o.order.head), v) {
		o.forgotten = v
		o.step(leader, forgetsConfig, v, "has the reconfiguration %s in its history, but leads with %s: an earlier start has deleted %s", v, c.Version, nextConfig)
	}
}

// checkObserverAck takes an ACK of NEWLEADER that counts for the quorum.
func (o *Observer) checkObserverAck(s *server, history wire.Zxid) {
	if !s.isObserving() {
		return
	}
	if last := o.order.resolve(readDisk(s.disk).last()); last < o.order.resolve(history) {
		o.step(s.id, observerAcks, last, "acknowledges the history up to %s as a future voter, although its log ends at %s", history, last)
	}
}

// pendingConfig returns the configuration that the latest leader has proposed and not committed, or nil.
func (o *Observer) pendingConfig() *quorum.Config {
	r := &o.order
	for z := max(r.head, wire.MakeZxid(r.epoch, 0)) + 1; r.txns[z].Zxid == z; z++ {
		if r.txns[z].Op == wire.OpReconfig {
			return parseMembers(r.txns[z].Data)
		}
	}
	return nil
}

// explainOutage is called for a member that does not serve after the faults. A pending reconfiguration holds back all later
// transactions, so a server that it waits for keeps every other from opening a session.
func (o *Observer) explainOutage(failed int) {
	if v := o.forgotten; v > o.members.Version && o.servers[failed-1].configFile() == fmt.Sprintf("zoo.cfg.dynamic.%x", int64(v)) {
		o.step(failed, strandedAhead, v, "has the configuration %s, and cannot join a leader that has forgotten it", v)
		return
	}
	pending, committed := o.pendingConfig(), o.order.path(o.order.head)
	for _, s := range o.servers {
		v := s.proposal.activated
		if v > o.members.Version && !s.serving && !slices.Contains(committed, v) && (s.id == failed || pending != nil && pending.Version == v) {
			o.step(failed, strandedEarly, v, "is held up: server %d has activated the configuration %s, which is still not committed, and finds no leader", s.id, v)
			return
		}
	}
	if pending == nil || !o.servers[o.order.leader-1].serving {
		return
	}
	serves := func(id quorum.ID) bool { return int(id) <= len(o.servers) && o.servers[id-1].serving }
	acknowledges := func(id quorum.ID) bool { return serves(id) && !o.servers[id-1].isObserving() }
	if pending.Quorum(serves) && !pending.Quorum(acknowledges) {
		o.step(failed, waitsForVoters, pending.Version, "is held up: the proposed configuration %s (%s) has a quorum only with an observer, which keeps server %d leading but acknowledges nothing",
			pending.Version, pending.Who(), o.order.leader)
	}
}

func (s *server) isObserving() bool { return s.role == history.Observing }
func (s *server) isFollowing() bool { return s.role == history.Following }

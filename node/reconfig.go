package node

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/node/bugs"
	"github.com/zoobreak/zoobreak/node/quorum"
	"github.com/zoobreak/zoobreak/wire"
	"github.com/zoobreak/zoobreak/wire/behaviors"
)

// Dynamic reconfiguration (A19). A reconfig is a transaction. The leader proposes it when a
// quorum of the new configuration is connected and in sync, and commits it when a quorum of
// the old one and one of the new one have it on disk (see membership). From then on the new
// one alone counts. COMMITANDACTIVATE and INFORMANDACTIVATE name the server that leads from
// then on, so that no election is needed: another one, if the leader has no vote any more.

// ensemble is what prep asks for the change.
type ensemble struct{ node *Node }

// Reconfigure implements prep.Ensemble. What is wrong is looked for in ZooKeeper's order.
func (e ensemble) Reconfigure(r *wire.Reconfig) (text string, c wire.Code) {
	n := e.node
	if n.members.next != nil && !n.cfg.Bugs.Has(bugs.ReconfigsOverlap) {
		n.sometimes(true, reconfigTwice)
		return "", wire.ReconfigInProgress
	}
	asked := quorum.Asked(r)
	asked.Secure = behaviors.Of(n.cfg.Version).SecureMembers
	if n.cfg.Bugs.Has(bugs.ReconfigsAnyVersion) {
		asked.From = -1
	}
	next, err := n.members.inForce.Change(asked, n.nextZxid(), n.cfg.leastVoters())
	switch {
	case err != nil:
		return "", quorum.Code(err)
	case !next.Quorum(n.leader.inSync(n)) && !n.cfg.Bugs.Has(bugs.JoinsUnsynced):
		n.sometimes(true, reconfigTooEarly)
		return "", wire.NewConfigNoQuorum
	}
	return next.String(), wire.OK
}

// leastVoters is how few may be left: a ZooKeeper that may also stand alone does not let an
// ensemble shrink to one.
func (c *Config) leastVoters() int {
	if c.NeverAlone {
		return 1
	}
	return 2
}

// inSync tells who has all of the history, and acknowledges what comes.
func (ld *leader) inSync(n *Node) func(ID) bool {
	return func(id ID) bool {
		if id == n.cfg.ID {
			return true
		}
		for _, l := range ld.learners {
			if l.id == id {
				return l.serving && !l.observer
			}
		}
		return false
	}
}

// keepsNext makes the configuration that is about to be committed at z durable here, and
// reports whether it has to wait for that. Whoever hears that it is in force may turn off
// for ever those that it leaves out; this server's next life must not ask them.
func (n *Node) keepsNext(z wire.Zxid) (waits bool) {
	c := n.members.next
	return c != nil && c.Version <= z && !n.keepConfig(c)
}

// established is the configuration that is in force when the history of this epoch is. One
// that no transaction has made has version 0, as have those that servers are started with
// and which nobody has agreed on: from here on it wins over them (ZOOKEEPER-1783).
//
// Not over a change that the history holds, whose version is of an earlier epoch:
//
//  1. {1 2 3} lead off in epoch 1 and become {1 3}. 2 logs that, and all lose power before
//     version (1,0) is durable anywhere.
//  2. 2 leads epoch 2. Were NEWLEADER to carry {1 2 3} at (2,0), then those that follow would
//     commit {1 3} at (1,1), and put {1 2 3} in force behind it, for good.
func (n *Node) established() *quorum.Config {
	c := n.members.inForce
	if n.cfg.ReconfigEnabled && !n.cfg.Standalone && c.Version == 0 && n.members.next == nil {
		return c.At(wire.MakeZxid(n.leader.epoch, 0))
	}
	return c
}

// commitConfig puts the configuration in force that an epoch begins with.
func (n *Node) commitConfig() {
	if c := n.members.next; c != nil && c.Version <= n.leader.history {
		n.putInForce(c)
	}
	n.putInForce(n.established())
}

// activation is what is said of a commit that changes the configuration.
type activation struct{ leads ID } // from here on

func (a activation) encode(txn []byte) []byte {
	var e wire.Encoder
	e.Int64(int64(a.leads))
	e.Buf = append(e.Buf, txn...)
	return e.Buf
}

func decodeActivation(b []byte) (a activation, txn []byte, err error) {
	d := wire.NewDecoder(b)
	a.leads = ID(d.Int64())
	return a, d.Rest(), d.Err()
}

// activated takes in, at the leader, that a configuration has come into force, and returns
// what the others are told: who leads from here on.
func (n *Node) activated(z wire.Zxid) activation {
	ld := n.leader
	if n.stays() {
		return activation{n.cfg.ID}
	}
	ld.successor = ld.mostAdvanced(n, z)
	ld.resignBy = n.now.Mono.Add(n.ticks(n.cfg.SyncLimit))
	n.sometimes(true, leaderHandsOver)
	return activation{ld.successor}
}

// stays reports whether the leader may go on.
func (n *Node) stays() bool {
	return n.members.inForce.MayLead(n.cfg.ID) || n.cfg.Bugs.Has(bugs.LeavesAndLeads)
}

// mostAdvanced chooses who leads next: of those that have z the one with the longest log, so
// that as little as possible of what is proposed is lost.
func (ld *leader) mostAdvanced(n *Node, z wire.Zxid) ID {
	var best *learner
	for _, l := range ld.learners {
		has := l.logged >= z || l.synced && z <= ld.history
		able := has && !l.observer && n.members.inForce.MayLead(l.id)
		if able && (best == nil || l.logged > best.logged) {
			best = l
		}
	}
	if best == nil {
		return n.members.inForce.Voters()[0] // nobody knows better; an election follows
	}
	return best.id
}

// retired reports whether this leader only waits for the others to leave. They do so, not it,
// because then they have been told that the configuration is in force.
func (ld *leader) retired() bool { return ld.successor != 0 }

// handOver ends a retired leader when no quorum is with it any more, or its time is over.
func (n *Node) handOver() bool {
	ld := n.leader
	if !ld.retired() {
		return false
	}
	deserted := !n.members.inForce.Quorum(ld.inSync(n))
	answered := n.tree.Last() >= n.committed // who has asked for the change too
	if ld.resignBy > n.now.Mono && !(deserted && answered) {
		return false
	}
	n.goTo(ld.successor)
	return true
}

// goTo takes the place that the configuration in force gives this server, under a leader
// that it does not have to elect.
func (n *Node) goTo(leader ID) {
	n.leaveRole()
	n.moving = true
	n.updateVote(leader, n.currentEpoch)
	n.sometimes(leader == n.cfg.ID, leaderDesignated)
	if leader == n.cfg.ID {
		n.lead()
		return
	}
	n.follow(leader)
	n.follower.latest = n.now.Mono.Add(n.ticks(n.cfg.SyncLimit)) // it may be gone
	n.follower.deadline = n.follower.latest
}

// letIn handles the clients that have come while this server moved. Elsewhere they would have met the
// same, and client libraries that find nobody in one round give up what they were asked to do.
func (n *Node) letIn() bool {
	if !n.moving || !n.serving() {
		return false
	}
	n.moving = false
	for _, c := range slices.Clone(n.clients.all) {
		if frame := c.hello; frame != nil {
			c.hello = nil
			n.handshake(c, frame)
		}
	}
	return true
}

// move is where a learner goes when it has applied what sends it there.
type move struct {
	to    ID
	after wire.Zxid
}

// reposition looks, at a learner, whether a configuration that has come into force at z gives
// it another place: another leader, or another role. Who leads is 0 if nobody has said.
func (n *Node) reposition(leads ID, z wire.Zxid) {
	f := n.follower
	switch {
	case leads == 0 && !n.members.inForce.MayLead(f.leader):
		n.look("its leader has no vote any more")
		return
	case leads == 0:
		leads = f.leader
	}
	if leads != f.leader || (n.role == Observing) != n.observes() {
		n.sometimes(leads == f.leader, roleChanged)
		f.move = move{leads, z}
	}
}

// moveOn goes where reposition sends this server, once it has applied that configuration:
// who has asked for it here is answered first.
func (n *Node) moveOn() bool {
	f := n.follower
	if f == nil || f.move.to == 0 || n.tree.Last() < f.move.after {
		return false
	}
	n.goTo(f.move.to)
	return true
}

// reconfiguring reports a change that is proposed. Observers that are to vote by it connect
// again, and are asked for their disks: without them the change may lack a quorum, and they
// would wait for it to be committed before they acknowledge anything.
func (n *Node) reconfiguring(c *quorum.Config) {
	n.fact(configFact(history.Reconfiguring, c))
	for _, l := range slices.Clone(n.leader.learners) {
		if l.observer && c.Votes(l.id) {
			n.hangUp(l.conn)
		}
	}
}

// hearNext takes in, at an observer, that the leader asks it for its disk, because it votes by
// a change that is not committed yet. A server that leads has logged that change, this one
// perhaps has not: it was away, or learns what is committed alone.
func (n *Node) hearNext(text string) {
	if c, err := quorum.Parse(text); n.role == Observing && err == nil && c.Votes(n.cfg.ID) {
		n.role = Following
		n.fact(n.role.fact())
	}
}

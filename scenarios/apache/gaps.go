package apache

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/wire"
)

// The steps of this file say that a learner was sent a transaction without the one before it. They are no findings, and name
// the ones that follow.
const (
	diffSkips   step = "gap in a DIFF"
	masterSkips step = "gap from an observer master"
)

// received is what a server has got while it synchronized.
type received struct {
	unlogged []wire.Zxid // the ends of histories that it saved only in a snapshot
	upTo     wire.Zxid   // the last proposal before its latest UPTODATE
}

// feed follows the transactions that a leader or an observer master sends to one learner.
type feed struct {
	observer        *Observer
	master, learner int
	last            wire.Zxid // that the learner has
	snapshots       bool      // the learner saves what it gets in a snapshot, and not in its log
	synced          bool      // NEWLEADER has been sent
}

func (f *feed) fromLearner(p packet) {
	switch p.kind {
	case typeFollowerInfo, typeObserverInfo:
		f.learner = int(wire.NewDecoder(p.data).Int64())
	case typeAckEpoch:
		f.last = p.zxid
	}
}

func (f *feed) fromMaster(p packet) {
	o := f.observer
	if o.settings.Rules.FewerKnownCauses || f.learner < 1 || f.learner > len(o.servers) {
		return
	}
	got := &o.servers[f.learner-1].received
	switch p.kind {
	case typeSnap, typeTrunc:
		f.last, f.snapshots = p.zxid, true
	case typeProposal, typeInform, typeInformConfig:
		f.next(p.zxid)
	case typeNewLeader:
		f.snapshots, f.synced = false, true
	case typeUpToDate:
		got.upTo = f.last
	}
	if z := o.order.resolve(f.last); f.snapshots && !slices.Contains(got.unlogged, z) {
		got.unlogged = append(got.unlogged, z)
	}
}

// next reports a gap before z if the way in which the master got the missing transaction explains it.
func (f *feed) next(z wire.Zxid) {
	o := f.observer
	master := o.servers[f.master-1]
	switch has, needs := o.order.resolve(f.last), o.order.resolve(z-1); {
	case needs <= has:
	case !f.synced && slices.Contains(master.received.unlogged, needs):
		o.step(f.learner, diffSkips, needs, "is sent %s after %s by server %d, which has the history up to %s only in a snapshot", z, has, f.master, needs)
	case f.synced && master.isFollowing() && needs <= master.received.upTo:
		o.step(f.learner, masterSkips, needs, "is sent %s after %s by server %d, which got the proposal %s while it synchronized", z, has, f.master, needs)
	}
	f.last = max(f.last, z)
}

// masterTap is at a follower's end of the connection from an observer.
type masterTap struct {
	feed
	sent, got packets
}

func (t *masterTap) Sent(_ clock.Instant, b []byte) { t.sent.feed(b, t.fromMaster) }
func (t *masterTap) Got(_ clock.Instant, b []byte)  { t.got.feed(b, t.fromLearner) }
func (t *masterTap) Broken(clock.Instant)           {}

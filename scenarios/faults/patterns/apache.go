package patterns

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Each start of a real server costs as much as seconds of its life. So a plan has few faults, and most are in one of these
// patterns. TestApacheFaultsFindTheSwitchedBugs measures them on the built-in servers.

// ForApache returns one pattern, and in some plans the usual faults too.
func ForApache(key rng.Key, p Plan, usual []fault.Clause) []fault.Clause {
	e := ensembleDraw{key: key, at: Millis(key.Of("at"), 1000, 1600), servers: p.Servers}
	pattern := rng.Pick(key.Of("pattern"),
		e.quorumChanges, e.quorumChanges, e.quorumChanges, e.quorumChanges, e.leaderFails, e.leaderFails,
		e.followerRejoins, e.followerRejoins, e.loggerLags, e.diskFails, e.startFails, func() []fault.Clause { return usual })
	all := pattern()
	if key.Of("usual").Chance(1, 4) && !slices.Equal(all, usual) {
		all = append(all, usual...)
	}
	return all
}

// ensembleDraw draws a pattern that begins at an instant. The server with the highest id leads until then.
type ensembleDraw struct {
	key     rng.Key
	at      time.Duration
	servers int         // that vote at first
	others  []fault.Who // the observers and spares
}

func (e ensembleDraw) after(purpose string, since time.Duration, least, most int64) time.Duration {
	return since + Millis(e.key.Of(purpose), least, most)
}

func between(kind fault.Kind, who fault.Who, from, until time.Duration) fault.Clause {
	return fault.Clause{Kind: kind, Who: who, At: clock.Span(from), For: clock.Span(until - from)}
}

// follower returns the n-th follower, from 0, in an order that depends on the plan.
func (e ensembleDraw) follower(n int) fault.Who {
	followers := uint64(e.servers - 1)
	return fault.Server(1 + int((e.key.Of("follower").Below(followers)+uint64(n))%followers))
}

// away takes a server out of the ensemble so that its peers notice at once.
func (e ensembleDraw) away(who fault.Who, from, until time.Duration) []fault.Clause {
	if e.key.Of("away").Int(uint64(from)).Chance(1, 2) {
		return []fault.Clause{between(fault.Kill, who, from, until)}
	}
	return []fault.Clause{between(fault.Reset, who, from, from), between(fault.Isolate, who, from+5*time.Millisecond, until)}
}

// crashInSync crashes a server at some step of its next synchronization.
func (e ensembleDraw) crashInSync(who fault.Who, from, down time.Duration) fault.Clause {
	k := e.key.Of("crash in sync")
	c := between(fault.PowerLoss, fault.It(), from, from+down)
	switch c.Of = who; k.Of("step").Below(4) {
	case 0:
		c.On, c.Nth = fault.OnSynced, 1
	case 1:
		c.On, c.Nth = fault.OnUnsynced, int(k.Of("nth").Between(1, 4))
	default:
		c.Kind, c.On, c.Nth = rng.Pick(k.Of("kind"), fault.Kill, fault.Kill, fault.PowerLoss), fault.OnDiskCall, int(k.Of("nth").Between(4, 13))
	}
	return c
}

// quorumChanges has three quorums follow each other, each without a member of the one before. Half of the followers miss
// some writes. Then the other half leaves, and the first returns and crashes while it synchronizes. Then the leader leaves, and
// both halves must agree on the history.
func (e ensembleDraw) quorumChanges() (all []fault.Clause) {
	secondLeaves := e.after("second leaves", e.at, 400, 1200)
	firstReturns := e.after("first returns", secondLeaves, 500, 900)
	leaderLeaves := e.after("leader leaves", firstReturns, 800, 1200)
	secondReturns := e.after("second returns", leaderLeaves, 50, 500)
	for half, i := e.servers/2, 0; i < half; i++ {
		all = slices.Concat(all, e.away(e.follower(i), e.at, firstReturns), e.away(e.follower(half+i), secondLeaves, secondReturns))
		all = append(all, e.crashInSync(e.follower(i), firstReturns, leaderLeaves-firstReturns))
	}
	if e.key.Of("slow").Chance(1, 2) {
		slow := between(fault.SlowDisk, e.follower(0), firstReturns, leaderLeaves)
		slow.Extra = clock.Span(Millis(e.key.Of("slow by"), 5, 100))
		all = append(all, slow)
	}
	return append(all, e.away(fault.Server(e.servers), leaderLeaves, e.after("leader returns", secondReturns, 1500, 3000))...)
}

// leaderFails ends the leader while a write is on its way, and disturbs what follows.
func (e ensembleDraw) leaderFails() []fault.Clause {
	k := e.key.Of("leader fails")
	first := between(rng.Pick(k.Of("kind"), fault.Kill, fault.PowerLoss, fault.Isolate, fault.Pause), fault.Leader(), e.at, e.after("back", e.at, 300, 4000))
	first.On, first.Nth = rng.Pick(k.Of("on"), fault.OnUnsynced, fault.OnCommitted), int(k.Of("nth").Between(1, 6))
	next := between(rng.Pick(k.Of("next"), fault.Kill, fault.PowerLoss, fault.Isolate, fault.Pause), fault.It(), e.at, e.after("next back", e.at, 100, 3000))
	next.On, next.Nth = rng.Pick(k.Of("next on"), fault.OnLooking, fault.OnEstablished, fault.OnSynced), int(k.Of("next nth").Between(1, 2))
	return []fault.Clause{first, next}
}

// followerRejoins synchronizes a follower while proposals are outstanding, and holds one of its threads back or crashes it.
func (e ensembleDraw) followerRejoins() []fault.Clause {
	k, who := e.key.Of("rejoins"), e.follower(0)
	returns := e.after("returns", e.at, 300, 1500)
	slow := between(fault.SlowDisk, rng.Pick(k.Of("slow"), fault.Leader(), e.follower(1)), returns-300*time.Millisecond, returns+1500*time.Millisecond)
	slow.Extra = clock.Span(Millis(k.Of("slow by"), 20, 200))
	last := e.crashInSync(who, returns, Millis(k.Of("down"), 100, 1000))
	if k.Of("stall").Chance(1, 2) {
		last.Kind, last.Stage, last.On = fault.Stall, fault.Goroutine, rng.Pick(k.Of("point"), fault.OnSyncPoint, fault.OnNetWrite, fault.OnDiskCall)
		last.Nth = 1 + int(k.Of("nth").Below(16<<k.Of("order").Below(2)))
	}
	return append(e.away(who, e.at, returns), slow, last)
}

// loggerLags holds back the thread that writes a follower's log while the follower loses its leader. A restart then shows
// what the log has.
func (e ensembleDraw) loggerLags() []fault.Clause {
	who, lost := e.follower(0), e.after("lost", e.at, 400, 1000)
	stall := between(fault.Stall, fault.It(), e.at, e.after("goes on", lost, 100, 1500))
	stall.Stage, stall.On, stall.Of, stall.Nth = fault.Goroutine, fault.OnDiskCall, who, int(e.key.Of("nth").Between(1, 4))
	return []fault.Clause{stall, between(fault.Reset, rng.Pick(e.key.Of("reset"), who, fault.Leader()), lost, lost), e.restartsLater(who)}
}

// diskFails fails the calls on one disk for a while. A restart then shows what the log has.
func (e ensembleDraw) diskFails() []fault.Clause {
	who := fault.Server(int(e.key.Of("who").Between(1, int64(e.servers))))
	return []fault.Clause{between(rng.Pick(e.key.Of("kind"), fault.FailWrite, fault.FailSync, fault.Fill), who, e.at, e.after("repaired", e.at, 100, 1000)), e.restartsLater(who)}
}

func (e ensembleDraw) restartsLater(who fault.Who) fault.Clause {
	at := e.after("restarts", e.at, 4000, 6000)
	return between(fault.Restart, who, at, at)
}

// startFails crashes a server of a new ensemble, whose files have not been written back.
func (e ensembleDraw) startFails() []fault.Clause {
	c := between(rng.Pick(e.key.Of("kind"), fault.Kill, fault.PowerLoss), fault.It(), 0, e.after("back", 0, 100, 1500))
	c.On, c.Of, c.Nth = fault.OnDiskCall, fault.Server(int(e.key.Of("who").Between(1, int64(e.servers)))), int(e.key.Of("nth").Between(1, 24))
	return []fault.Clause{c}
}

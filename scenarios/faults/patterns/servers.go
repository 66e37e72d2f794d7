package patterns

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads"
)

// restartOne takes one server down for a while, as an operator does.
func restartOne(k rng.Key, at time.Duration) []fault.Clause {
	return []fault.Clause{{Kind: fault.Kill, Who: fault.Server(int(k.Of("who").Between(1, 3))), At: clock.Span(at), For: clock.Span(Millis(k.Of("for"), 100, 4000))}}
}

// slowServer delays a link between servers, a stage or a disk, by anything from a few round trips to more than the timeouts.
func slowServer(k rng.Key, at time.Duration) []fault.Clause {
	leader, follower := fault.End{Kind: "leader"}, fault.End{Kind: "follower"}
	c := fault.Clause{Kind: fault.SlowLink, At: clock.Span(at), For: clock.Span(Millis(k.Of("for"), 500, 4500)), Extra: workloads.AnyOrder(k.Of("extra"), 50*time.Millisecond, 5*time.Second)}
	switch c.Who = rng.Pick(k.Of("who"), fault.Leader(), fault.Follower(), fault.Majority()); k.Of("what").Below(4) {
	case 0:
		c.Kind, c.Extra, c.Stage = fault.Stall, 0, rng.Pick(k.Of("stage"), Stages...)
		c.For = workloads.AnyOrder(k.Of("stalled"), 100*time.Millisecond, 3*time.Second)
	case 1:
		c.Kind, c.Extra = fault.SlowDisk, min(c.Extra, clock.Span(time.Second))
	default:
		c.Who = rng.Pick(k.Of("link"), fault.Leader(), fault.From(leader, follower), fault.From(follower, leader), fault.From(follower, leader))
	}
	return []fault.Clause{c}
}

// WithoutPeers cuts one server off from the others, but not from the clients, for long enough to become read-only.
func WithoutPeers(k rng.Key, p Plan) (all []fault.Clause) {
	alone, at := 1+int(k.Of("who").Below(uint64(p.Servers))), clock.Span(Millis(k.Of("at"), 0, time.Duration(p.Duration).Milliseconds()/3))
	for other := 1; other <= p.Servers; other++ {
		if link := fault.Between(fault.End{Kind: "server", Index: alone}, fault.End{Kind: "server", Index: other}); other != alone {
			all = append(all, fault.Clause{Kind: fault.Cut, Who: link, At: at, For: p.Duration * 2 / 3})
		}
	}
	return all
}

// FailedElection ends the leader, and fails whoever begins to look, to keep an epoch or to lead.
func (s Ensemble) FailedElection() Round {
	meanwhile := s.Flurry(6, fault.Kill, fault.Restart, fault.PowerLoss, fault.Pause, fault.Isolate, fault.Cut, fault.OneWay, fault.SlowLink, fault.SlowDisk, fault.Stall)
	return func(k rng.Key, at time.Duration) []fault.Clause {
		return append(upon(k, at, meanwhile(k, at), fault.OnLooking, fault.OnLooking, fault.OnUnsynced, fault.OnUnsynced, fault.OnEstablished), Ends(k.Of("leader"), at))
	}
}

// CrashInRecovery fails servers and disks in the middle of a write, and again while they repair what that left.
func (s Ensemble) CrashInRecovery() Round {
	crashes := s.Flurry(4, fault.PowerLoss, fault.Kill, fault.Restart, fault.FailSync, fault.FailWrite, fault.Fill, fault.SlowDisk, fault.Wipe, fault.Rot)
	return func(k rng.Key, at time.Duration) []fault.Clause {
		return append(upon(k, at, crashes(k, at), fault.OnUnsynced, fault.OnUnsynced, fault.OnRestored, fault.OnSynced), restarts(k.Of("all"), at+Millis(k.Of("when"), 0, 3000)))
	}
}

// SilentClient silences a client for about its session timeout, and slows the servers when that ends.
func (s Ensemble) SilentClient() Round {
	slow := s.Flurry(4, fault.SlowLink, fault.Throttle, fault.SlowDisk, fault.Cut, fault.Halves, fault.Stall, fault.Pause, fault.ClockFreeze)
	return func(k rng.Key, at time.Duration) []fault.Clause {
		silent := fault.Clause{
			Kind: rng.Pick(k.Of("kind"), fault.Pause, fault.ClockFreeze, fault.Cut), Who: fault.Client(int(k.Of("who").Between(1, 3))),
			At: clock.Span(at), For: clock.Span(*s.Session + Millis(k.Of("for"), -500, 700)),
		}
		return append(slow(k, at+*s.Session-1500*time.Millisecond), silent)
	}
}

// QuorumLost takes two of three servers away for most of a round.
func QuorumLost(k rng.Key, at time.Duration) (others []fault.Clause) {
	left := k.Of("left").Below(3)
	for i := range uint64(2) {
		others = append(others, fault.Clause{
			Kind: rng.Pick(k.Of("kind").Int(i), fault.Kill, fault.PowerLoss, fault.Pause), Who: fault.Server(int(1 + (left+1+i)%3)),
			At: clock.Span(at), For: clock.Span(Millis(k.Of("for").Int(i), 4200, 5200)),
		})
	}
	return others
}

// DeposedLeader cuts the leader off from the other servers but not from its clients, and slows its clock.
func (s Ensemble) DeposedLeader(k rng.Key, at time.Duration) []fault.Clause {
	lasts := clock.Span(Millis(k.Of("for"), 3000, 5000))
	all := []fault.Clause{{Kind: fault.ClockRate, Who: fault.Leader(), At: clock.Span(at), For: lasts, Percent: int(k.Of("rate").Between(10, 50))}}
	for i := range *s.Servers {
		link := fault.Between(fault.End{Kind: "leader"}, fault.End{Kind: "server", Index: i + 1})
		all = append(all, fault.Clause{Kind: fault.Cut, Who: link, At: clock.Span(at), For: lasts})
	}
	return all
}

// PowerCuts fails all servers together, several times in a row, and lets one come back late.
func PowerCuts(k rng.Key, at time.Duration) (all []fault.Clause) {
	dark := fault.Clause{
		Kind: fault.PowerLoss, Who: fault.Servers(), At: clock.Span(at), For: clock.Span(Millis(k.Of("for"), 50, 300)),
		On: fault.OnUnsynced, Of: fault.Server(int(k.Of("writer").Between(1, 3))),
	}
	for i := range int(k.Of("times").Between(2, 4)) {
		dark.Nth = 1 + i*int(k.Of("syncs").Between(1, 10))
		all = append(all, dark)
	}
	late := dark
	late.Kind, late.Who, late.For = fault.Isolate, fault.Server(int(k.Of("slow").Between(1, 3))), clock.Span(Millis(k.Of("slow for"), 500, 2500))
	return append(all, late)
}

// FallsBehind is one round of Syncs.
func FallsBehind(k rng.Key, at time.Duration) []fault.Clause {
	who, away := fault.Server(int(k.Of("who").Between(1, 3))), Millis(k.Of("away"), 2200, 2800)
	clause := func(kind fault.Kind, at, lasts time.Duration) fault.Clause {
		return fault.Clause{Kind: kind, Who: who, At: clock.Span(at), For: clock.Span(lasts)}
	}
	gone := clause(rng.Pick(k.Of("how"), fault.Isolate, fault.Isolate, fault.Kill, fault.Stall), at, away)
	gone.On, gone.Nth, gone.Of = fault.OnUnsynced, 1, who
	if gone.Kind == fault.Stall {
		gone.Stage = rng.Pick(k.Of("stage"), "logger", "synced", "commit") // which have work left when it comes back
	}
	narrow := clause(fault.Throttle, at+away, 1500*time.Millisecond)
	narrow.Bandwidth = 500 << k.Of("bandwidth").Below(4)
	return []fault.Clause{
		gone, clause(fault.Reset, at+Millis(k.Of("noticed"), 50, 1000), 0),
		narrow, clause(fault.Reset, at+away+Millis(k.Of("breaks"), 100, 1400), 0),
		restarts(k.Of("last"), at+Millis(k.Of("when"), 4400, 5000)),
	}
}

// DamagedAndNeeded is one round of Damage.
func DamagedAndNeeded(k rng.Key, at time.Duration) []fault.Clause {
	order := rng.Pick(k.Of("who"), [3]int{1, 2, 3}, [3]int{1, 3, 2}, [3]int{2, 1, 3}, [3]int{2, 3, 1}, [3]int{3, 1, 2}, [3]int{3, 2, 1})
	away, damaged, best := order[0], order[1], order[2]
	clause := func(k rng.Key, server int, from, until time.Duration, kinds ...fault.Kind) fault.Clause {
		return fault.Clause{Kind: rng.Pick(k.Of("kind"), kinds...), Who: fault.Server(server), At: clock.Span(from), For: clock.Span(until - from)}
	}
	elect := at + Millis(k.Of("elect"), 0, 400)
	strikes := at + Millis(k.Of("strikes"), 700, 1800)
	back := strikes + Millis(k.Of("back"), 10, 300)
	// The budget asks that who is away has accepted the new epoch. It need not have entered it.
	leaves := clause(k.Of("away"), away, elect, back, fault.Kill, fault.PowerLoss, fault.Isolate, fault.Pause)
	leaves.On, leaves.Nth, leaves.Of = fault.OnUnsynced, int(k.Of("nth").Between(2, 5)), leaves.Who
	return []fault.Clause{
		{Kind: fault.Reset, Who: fault.Leader(), At: clock.Span(elect)}, // a new epoch without a start, which would close the logs
		leaves,
		clause(k.Of("damaged"), damaged, strikes, back, fault.Rot, fault.Rot, fault.Wipe),
		clause(k.Of("best"), best, strikes+time.Millisecond, back+Millis(k.Of("without"), 300, 2500), fault.Kill, fault.PowerLoss, fault.Isolate, fault.Pause),
	}
}

// Overloaded lets every event take its time at all servers, so that queues build up.
func Overloaded(k rng.Key, at time.Duration) fault.Clause {
	return fault.Clause{
		Kind: fault.SlowCPU, Who: fault.Servers(), At: clock.Span(at),
		For: clock.Span(Millis(k.Of("slow for"), 1500, 4000)), Extra: clock.Span(Millis(k.Of("each"), 5, 40)),
	}
}

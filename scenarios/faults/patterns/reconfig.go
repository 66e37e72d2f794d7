package patterns

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// ReconfigRounds are the ways to disturb a reconfig that a client asks for at an instant.
func ReconfigRounds(servers int) []Round {
	server := func(k rng.Key) fault.Who { return fault.Server(int(k.Of("server").Between(1, int64(servers)))) }
	onlyTheLeaderLogsIt := func(k rng.Key, at time.Duration) []fault.Clause {
		c := leavesATail(k, at, Millis(k.Of("for"), 300, 3500))
		c.Nth = 1
		return []fault.Clause{c, {Kind: fault.Reset, Who: fault.Leader(), At: clock.Span(at + Millis(k.Of("noticed"), 30, 300))}}
	}
	crashAtAStep := func(k rng.Key, at time.Duration) []fault.Clause {
		return []fault.Clause{{
			Kind: rng.Pick(k.Of("kind"), fault.PowerLoss, fault.Kill), Who: rng.Pick(k.Of("who"), fault.It(), fault.Leader(), fault.Servers()), At: clock.Span(at),
			For: clock.Span(Millis(k.Of("for"), 20, 900)), On: rng.Pick(k.Of("on"), fault.OnUnsynced, fault.OnLogged, fault.OnApplied), Nth: int(k.Of("nth").Between(1, 6)),
		}}
	}
	oneMissesIt := func(k rng.Key, at time.Duration) []fault.Clause {
		back := Millis(k.Of("back"), 20, 2500)
		away := fault.Clause{Kind: fault.Kill, Who: server(k), At: clock.Span(at - 500*time.Millisecond), For: clock.Span(500*time.Millisecond + back)}
		return []fault.Clause{away, restarts(k.Of("then"), at+back+Millis(k.Of("when"), -10, 400))}
	}
	oneSyncsMeanwhile := func(k rng.Key, at time.Duration) []fault.Clause {
		slow := fault.Clause{Kind: fault.Stall, Who: rng.Pick(k.Of("who"), fault.Servers(), fault.Majority(), fault.Leader()), At: clock.Span(at), For: clock.Span(Millis(k.Of("for"), 300, 1500))}
		slow.Stage = rng.Pick(k.Of("stage"), "logger", "synced", "commit")
		return []fault.Clause{slow, {Kind: fault.Reset, Who: rng.Pick(k.Of("reset"), server(k), fault.Leader()), At: clock.Span(at + Millis(k.Of("when"), 5, 200))}}
	}
	theNextLeaderFails := func(k rng.Key, at time.Duration) []fault.Clause {
		return append(crashAtAStep(k, at), cutOffAtOnce(k, at)...)
	}
	return []Round{onlyTheLeaderLogsIt, onlyTheLeaderLogsIt, crashAtAStep, crashAtAStep, oneMissesIt, oneSyncsMeanwhile, theNextLeaderFails}
}

// syncSpansReconfigs keeps a learner in one synchronization while two reconfigs commit, and then takes its leader away. The
// learner enters the election with both in its log, and has applied neither.
func syncSpansReconfigs(k rng.Key, at time.Duration, servers int) []fault.Clause {
	learner := fault.Server(int(k.Of("server").Between(1, int64(servers))))
	from, lost := at-Millis(k.Of("before"), 250, 600), at+Millis(k.Of("lost"), 50, 400)
	return []fault.Clause{
		{Kind: fault.Stall, Who: learner, Stage: "logger", At: clock.Span(from), For: clock.Span(lost - from + Millis(k.Of("longer"), 1, 100))},
		{Kind: fault.Reset, Who: learner, At: clock.Span(from)},
		Ends(k.Of("leader"), lost),
	}
}

package patterns

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads"
)

// The rounds of a run: in each a burst of writes, a handover, and starts behind it.
const (
	Rounds     = 3
	firstRound = 2 * time.Second
	roundTime  = 5500 * time.Millisecond
)

func Beginning(round uint64) time.Duration { return firstRound + time.Duration(round)*roundTime }

// Millis draws a time in whole milliseconds: plans are read by people.
func Millis(k rng.Key, lo, hi int64) time.Duration {
	return time.Duration(k.Between(lo, hi)) * time.Millisecond
}

// Round draws the faults of one, which begins at an instant.
type Round func(key rng.Key, at time.Duration) []fault.Clause

// EachRound is the story in which all rounds are of one kind.
func EachRound(draw Round) func(rng.Key) []fault.Clause {
	return func(key rng.Key) (all []fault.Clause) {
		for r := range uint64(Rounds) {
			all = append(all, draw(key.Int(r), Beginning(r))...)
		}
		return all
	}
}

// Flurry is a round of up to so many faults of servers, which begin close to each other, and are over within it.
func (s Ensemble) Flurry(most int, kinds ...fault.Kind) Round {
	return func(key rng.Key, at time.Duration) []fault.Clause {
		return fault.Draw(key.Of("flurry"), fault.Menu{Servers: *s.Servers, Kinds: kinds, Stages: Stages, Max: most, From: at, Until: at + time.Second, Session: PeerTimeout})
	}
}

// upon lets most faults wait, from an instant on, until a server does one of some things, and strike that server if they are of one.
func upon(key rng.Key, at time.Duration, faults []fault.Clause, events ...string) []fault.Clause {
	for i := range faults {
		k, c := key.Of("upon").Int(uint64(i)), &faults[i]
		if k.Chance(1, 4) {
			continue
		}
		c.At, c.On, c.Nth = clock.Span(at), rng.Pick(k.Of("event"), events...), int(k.Of("nth").Between(1, 2))
		if c.On == fault.OnUnsynced {
			c.Nth = int(k.Of("nth").Between(1, 24))
		}
		if c.Who.Kind == "server" {
			c.Who = fault.It()
		}
	}
	return faults
}

// MixedRounds is a story of which each round is of any kind. In half of the plans all rounds are of the same kind, since some
// failures need the same thing to go wrong twice.
func MixedRounds(kinds ...Round) func(rng.Key) []fault.Clause {
	return func(key rng.Key) (all []fault.Clause) {
		for r := range uint64(Rounds) {
			which := key.Of("kind")
			if key.Of("mixed").Chance(1, 2) {
				which = which.Int(r)
			}
			all = append(all, rng.Pick(which, kinds...)(key.Int(r), Beginning(r))...)
		}
		return all
	}
}

// ReplicationRounds fail servers at the steps of elections, synchronization and recovery.
func (s Ensemble) ReplicationRounds() []Round {
	return []Round{Handover, s.FailedElection(), s.FailedElection(), FallsBehind, FallsBehind, s.CrashInRecovery(), PowerCuts, DamagedAndNeeded, restartOne}
}

// SessionRounds put sessions, and what clients read, at risk.
func (s Ensemble) SessionRounds() []Round {
	return []Round{s.SilentClient(), QuorumLost, s.DeposedLeader, s.DeposedLeader, slowServer, func(rng.Key, time.Duration) []fault.Clause { return nil }}
}

// Stages that a plan may stall: those whose delay the protocol must survive.
var Stages = []string{"receive", "election", "synced", "logger", "commit", "reply", "expiry"}

// PeerTimeout is after how long the servers of the scenarios give up on a silent peer.
const PeerTimeout = 2 * time.Second

// Ensemble points to the settings of a scenario. They are read when faults are drawn, because users may change them until then.
type Ensemble struct {
	Servers *int
	Session *time.Duration
}

// Plan is what patterns know of the plan that they are drawn for.
type Plan struct {
	Servers, Observers, Spares      int
	ClientsStart, Duration, Session clock.Span
	ReadOnly                        bool
	Upgrade                         bool // the servers start on an older release
	Ops                             []workloads.Op
}

func (p Plan) voters() int { return p.Servers - p.Observers - p.Spares }

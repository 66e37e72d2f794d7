package defaults

import (
	"time"

	"github.com/zoobreak/zoobreak/sim/fault"
)

// The times of a world.
const (
	Duration = 10 * time.Second // in which faults happen
	Session  = 4 * time.Second  // of a client of ZooKeeper
	Timeout  = time.Second      // after which the servers of a cluster consider a peer dead
)

// Settle returns the time in which a cluster must recover.
func Settle(timeout time.Duration) time.Duration { return max(10*time.Second, 10*timeout) }

// The kinds that the opt-in faults of servers add to a fault set. A repeated kind is drawn more often.
var (
	ClockKinds     = []fault.Kind{fault.ClockRate, fault.ClockFreeze, fault.ClockStep, fault.ClockJump}
	DiskErrorKinds = []fault.Kind{fault.FailWrite, fault.FailSync, fault.Fill}
	DamageKinds    = []fault.Kind{fault.Rot, fault.Rot, fault.Wipe}
)

// The effort of a hunt.
const (
	TestSeeds, HuntSeeds = 20, 300 // of a test in a framework, and of the command
	Confirmations        = 2       // replays that must show a finding
	CanaryRuns           = 5       // in which a planted bug must be noticed; the first is nearly always enough
	SeedsPerRoot         = 32      // consecutive seeds that share a start-up, from seed 1
)

// FreshSeed turns a random number into a seed that most likely nobody has run. It is the first of its start-up.
func FreshSeed(random uint64) uint64 { return 1 + SeedsPerRoot*(1<<15+random%(1<<35)) }

// The seeds up to FirstStrongSeeds are strong, and later one in StrongSeedEvery. That is a prime, so that it shares no factor with
// the periods in which patterns go through their cases.
const FirstStrongSeeds, StrongSeedEvery = 8, 19

// Of every GoSeeds seeds, the first StrongGoSeeds are strong in a Go test, whose runs cost a fraction of those of Java or Python.
// So each such range finds as much as the default one.
const GoSeeds, StrongGoSeeds = 100, 32

// IsStrongGoSeed reports whether a seed is one of those.
func IsStrongGoSeed(seed uint64) bool { return seed == 0 || (seed-1)%GoSeeds < StrongGoSeeds }

// IsStrongSeed reports whether a seed's number makes it strong, in a test that has strong seeds.
func IsStrongSeed(seed uint64) bool { return seed <= FirstStrongSeeds || seed%StrongSeedEvery == 0 }

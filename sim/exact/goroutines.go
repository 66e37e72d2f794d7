//go:build zoobreak_exact

package exact

import "unsafe"

// Scheduler is the scheduler of one bubble. Goroutines outside the bubble may call its methods.
type Scheduler struct{ state unsafe.Pointer }

// Starving returns the number of the current turn, and whether a guest has it while another goroutine is ready to run.
func (s Scheduler) Starving() (turn uint64, starving bool) { return isStarving(s.state) }

// ForceYield ends a turn when its goroutine is next preempted, which happens in real time.
func (s Scheduler) ForceYield(turn uint64) { forceYield(s.state, turn) }

// ForcedYields returns how many turns ForceYield has ended in the caller's bubble.
func ForcedYields() uint64 { return forcedYields() }

// Goroutines returns how many goroutines the caller's bubble has.
func Goroutines() int { return goroutines() }

// LastID returns a number that is less than the id of every future goroutine, and not less than that of any
// started since GOMAXPROCS became 1.
func LastID() int { return int(lastID()) }

// Each calls f with the id and the process of each goroutine that guests have started in a bubble. Any goroutine may call it.
func Each(bubble int, f func(goroutine, process int)) {
	each(uint64(bubble), func(goroutine uint64, process int32) { f(int(goroutine), int(process)) })
}

// Stacks is runtime.Stack for the other goroutines of the caller's bubble that belong to the chosen processes.
func Stacks(buf []byte, chosen *[Most + 1]bool) int { return stacks(buf, chosen) }

//go:linkname isStarving runtime.exactStarving
func isStarving(scheduler unsafe.Pointer) (uint64, bool)

//go:linkname forceYield runtime.exactForceYield
func forceYield(scheduler unsafe.Pointer, turn uint64)

//go:linkname forcedYields runtime.exactForcedYields
func forcedYields() uint64

//go:linkname goroutines runtime.exactGoroutines
func goroutines() int

//go:linkname lastID runtime.exactLastID
func lastID() uint64

//go:linkname each runtime.exactEach
func each(bubble uint64, f func(goroutine uint64, process int32))

//go:linkname stacks runtime.exactStacks
func stacks(buf []byte, chosen *[Most + 1]bool) int

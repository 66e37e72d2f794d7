// Package goroutines finds the lines of a user's Go module that made the requests of a run, and those at which its
// goroutines slept.
//
// Most client libraries write to the socket from a goroutine of their own, whose stack names no line of the user's. But
// the simulator sees a request only when all goroutines are blocked, so the caller is then waiting inside the library.
// If several goroutines can be the caller, a request gets only the lines that they share, until the replies tell them apart.
//
// Owns: which goroutine made which request, and which frames are the user's.
//
// Does not own: taking stacks (sim/guest), or showing them (reports).
//
// May import: history, clock, history/recorded, sim/callsites and history/traffic.
//
// Start reading at: Tracker.
package goroutines

// Package patterns decides which faults a seed draws. Faults at random times seldom meet an election, a synchronization or
// a request; a pattern aims at one.
//
// Owns: the table of named patterns; the schedule that gives them their turns; the observation at which they aim; the gate
// that applies the contract of a default hunt and what a user allows; and the stories of the built-in scenarios.
//
// Does not own: what a fault does (sim/fault), the order of a seed's runs (scenarios/faults/planner), or the rest of a plan (scenarios).
//
// May import: clock, sim/fault, wire, workloads, sim/fault/defaults, internal/lib/rng, history/opname,
// sim/fault/caveats, scenarios/internal/aim.
//
// Start reading at: Pattern, then System.Draw.
package patterns

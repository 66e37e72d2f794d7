// Package worker runs plans in child processes.
//
// Owns: the protocol between a hunt and its workers (a trial and its result, as JSON lines), serving it in the
// child, and starting, recycling and killing children in the parent.
//
// Does not own: what is run (scenarios), audits and control runs (hunt/internal/lab, which
// the methods of Pool call), or what is made of the outcome (hunt).
//
// May import: scenarios and its parts, sim/guest. It lies outside the pure zone: it owns
// processes, real timeouts and goroutines. Workers are processes because guests need
// process-wide settings (GOMAXPROCS, the random source of crypto/rand), one world at a
// time; and because a guest that hangs or crashes must cost one run, not the campaign.
//
// Start reading at: Serve for the child, Pool for the parent.
package worker

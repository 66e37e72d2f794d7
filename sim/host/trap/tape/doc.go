// Package tape stands between the simulator and the real processes of package child, so that a run can skip its start-up.
//
// A snapshot is the templates of all real processes at one instant, and a tape of all that the simulator and those processes
// had exchanged until then. The simulator's own state is never copied: a later run rebuilds it by running against the tape, with
// no process, and gets copies of the templates where the tape ends.
//
// A checkpoint is a snapshot of a later instant. It is made of the copies of an earlier one, whose tape it continues. The boot of a
// restarted program can have a snapshot of its own (boot.go).
//
// Invariant: the tape has a checksum of everything that the simulator has told a process. So a run that reaches the end of
// the tape would have brought new processes to the state of the templates, whatever its plan. Any other run is repeated afresh.
//
// Owns: tapes, and how many snapshots are kept (cache.go).
//
// Does not own: how a process is frozen and copied (child), or when a run branches (scenarios).
//
// May import: child, sim/host/internal/memfile, internal/lib/rng. It is outside the pure zone, because it holds real processes.
//
// Start reading at: Cache.Sessions, then Session.Reach, then Thread.Return.
package tape

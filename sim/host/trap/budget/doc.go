// Package budget bounds what the real processes of one run may take of the real machine: processes, threads, memory, files and output.
// A run that exceeds a limit ends undecided, with a message that names it.
//
// Memory is sampled in real time, so the moment at which a run ends for it is not deterministic. Nothing else depends on that.
//
// Owns: the limits, their sums over the hosts of a run, and their messages.
//
// Does not own: measuring a process (package child) or a disk (package fs), or ending the run (package trap).
//
// May import: nothing of this project. It is outside the pure zone, because it reads the real clock.
//
// Start reading at: Budget.
package budget

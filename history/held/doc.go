// Package held is the index of a history: typed tables of its processes, sessions and leases, the committed tree, ephemeral
// nodes, holds, waits, watches and faults. Checkers and reports read these, so they agree on who held what, and when.
//
// Owns: the tables; what a process's own requests and sessions imply, such as which node belongs to which lock; the intervals
// in which it was disturbed; and the thresholds of time for users' programs.
//
// Does not own: any rule, or any excuse for breaking one.
//
// May import: history, clock and wire; history/factkind.
//
// Start reading at: Of, then Index.Holds.
package held

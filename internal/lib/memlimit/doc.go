// Package memlimit keeps a large input file from ending a process with Go's "out of memory", from which it cannot recover.
//
// Owns: the room that ulimit and control groups leave, the refusal of a settings file that cannot fit into it, and running a
// command in a child process to learn whether it fits.
//
// Does not own: any syntax, or the limits that a format has without regard to memory.
//
// May import: internal/lib/lifeline.
//
// Start reading at: Room.
package memlimit

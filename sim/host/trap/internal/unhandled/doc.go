// Package unhandled collects the exceptions that end a part of a real process without showing in its exit code: those of tasks,
// callbacks, exit handlers, and a main thread that others outlive.
//
// Owns: which printed traces report such an exception, by their headings or their frames,
// the lines in which a library declares one, and their list.
//
// Does not own: the crashes of other threads and of processes (sim/host/trap), or any verdict (checkers/judge).
//
// May import: clock, history; history/frames, recorded and wordline; history/warnings.
//
// Start reading at: List.
package unhandled

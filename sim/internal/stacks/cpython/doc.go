// Package cpython reads the stacks of a stopped CPython, from version 3.8 on. It changes nothing in the process.
//
// Every method must be called inside a visit of the process's remote.Memory.
//
// Owns: the layouts of threads, frames and code objects in each version, and the table in which newer ones publish them.
//
// Does not own: what the calls in a stack mean (sim/callsites/processes).
//
// May import: history, history/frames and sim/internal/stacks/remote.
//
// Start reading at: Attach, then Interpreter.Stack.
package cpython

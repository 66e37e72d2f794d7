// Package cause chooses the steps that explain a finding about a user's program.
//
// It starts at the nodes and items that the evidence names. It takes their last writers, every process that read or
// watched them, what those did last, where they sleep, and the lost replies and sessions that touched them. In a stall it
// also finds leads: the places in the program that have left the trace of a typical mistake (leads.go).
//
// Owns: that choice, and the rank of each step. A guess, such as which node holds an item, or which goroutine made
// a request, affects the choice, and never what a step says.
//
// Does not own: any wording, or how many steps are shown (reports).
//
// May import: history/held, for the index; history, clock and wire.
//
// Start reading at: Choose.
package cause

// Package traceback reads the stack that the Go runtime prints for a panic.
//
// Owns: the parser, and which frames belong to the standard library and to the simulator.
//
// Does not own: the findings about panics (scenarios, hunt/worker), or how a stack is shown (reports).
//
// May import: history.
//
// Start reading at: Parse.
package traceback

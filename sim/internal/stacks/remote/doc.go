// Package remote reads the memory and the symbols of a stopped process.
//
// A runtime's structures are followed through many pointers, any of which may be stale. So a failed read unwinds to the
// enclosing Memory.Visit, as errors do inside encoding/json, and costs only what that visit was reading.
//
// Owns: the cache of blocks, that of what never changes, the bound on the work of one visit, and the frame that the readers of runtimes return.
//
// Does not own: the process, which the simulator has started and keeps stopped (sim/host/trap).
//
// May import: history.
//
// Start reading at: Memory.Visit.
package remote

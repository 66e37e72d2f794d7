// Package hotspot reads the stacks and objects of a stopped HotSpot JVM, from version 8 on. What depends on the processor is in
// x86.go and aarch64.go, which declare the same names.
//
// All offsets come from the tables that libjvm.so exports for debuggers. Every method must be called inside a visit of the
// JVM's remote.Memory.
//
// Invariant: the only writes are those of probes and hooks, which run no bytecode, allocate nothing and read no clock.
//
// Owns: the layouts of frames, methods, classes and objects in each version.
//
// Does not own: which methods are probed, and what their calls mean (sim/callsites/processes).
//
// May import: history, history/frames and sim/internal/stacks/remote.
//
// Start reading at: Attach, then VM.Stack.
package hotspot

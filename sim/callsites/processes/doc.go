// Package processes finds the lines of unmodified Java, Python and Go programs that made the requests and declarations of a run,
// and those at which their threads slept. It reads a process while the simulator has stopped it in a system call.
//
// ZooKeeper's clients queue a request on the caller's thread, and write it on their own. So the caller's lines are kept with
// the queued object, and joined with the history by the xid that the object has when it is written. Work that a library does in
// the background inherits the lines of the call that handed it an object: a recipe, an operation or a callback.
//
// Invariant: collecting adds no event and takes no position. Nothing that a process contains makes it panic.
//
// Owns: what is known of ZooKeeper's client, Curator, kazoo and Java's executors; the search for the user's source.
//
// Does not own: the layouts of runtimes (hotspot, cpython, golang), or when a thread stops (sim/host/trap).
//
// May import: clock, history, wire, history/frames and recorded, and sim/callsites with its subpackages.
//
// Start reading at: Collector, then Process.Stopped.
package processes

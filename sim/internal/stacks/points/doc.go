// Package points names the places at which a thread of a real process can be delayed: its wake-ups, and in Java the instructions
// by which threads share data.
//
// Invariant: a point's name and weight depend only on the code, and not on the order in which that runs.
//
// Owns: which code has points, their names and their weights; and the place of a thread that spins (Loop).
//
// Does not own: which visits are delayed (sim/host/delays), or the layouts of runtimes (hotspot, cpython).
//
// May import: history, history/frames and recorded, sim/host/delays and the packages below sim/callsites.
//
// Start reading at: Finder.
package points

// Package cover finds the catch and except blocks that no run of a hunt has entered, with JaCoCo and coverage.py. It also
// collects the counters of programs that Go has built with -cover.
//
// Those tools change what a process does and when. So a hunt judges plain runs, and then other workers repeat the same plans
// with the tools. The outcomes of those repetitions are ignored.
//
// Owns: adding the tools to a program, taking their data out of the simulated hosts, and merging it into their usual files.
//
// Does not own: repeating the runs (cmd/zoobreak), the meaning of Go's counters (hunt/codecov), or rendering (reports).
//
// May import: sim/host/trap and its programs, sim/callsites/golang, and sim/callsites/processes for the user's sources. It uses real
// files and starts real programs, so it lies outside the pure zone.
//
// Start reading at: Begin for the hunt, Instrument for its workers.
package cover

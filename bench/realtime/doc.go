// Realtime takes a lock in turns, as the workarounds in examples/kazoo and examples/curator do. measure.py runs all three under the
// same faults, in the simulator and in real time on Apache's server, and prints what one fault costs.
//
// Owns: that program in Go, and the plans of the comparison.
//
// Does not own: real replays (hunt/realrun).
//
// May import: go-zookeeper/zk.
//
// Start reading at: measure.py.
package main

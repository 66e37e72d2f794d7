// Command exampleplans replays the committed plans of real processes in examples, from a new clone in another folder.
// Each must show the signature that it records, or under Maven its rule. Those whose packages are not installed are listed.
// A scenario file that has no plan gets one run without faults.
//
// Owns: how each plan is run, and what it needs.
//
// Does not own: the plans of Go tests, which their own tests and examples/etcd/releases/replay.sh run.
//
// May import: history/outcome.
//
// Start reading at: examples, in table.go.
package main

// Package onapache puts Apache ZooKeeper's servers into a simulated world, in place of the built-in ones.
//
// Owns: their part of a run, from installation to the final audit, and the checks that their evidence cannot support.
//
// Does not own: what their packets, logs and disks mean (scenarios/apache), their faults (patterns), or the
// released entry points (scenarios).
//
// May import: sim, checkers, history, wire, history/warnings, scenarios/apache and apachezk, and the simulated host.
//
// Start reading at: NewRun.
package onapache

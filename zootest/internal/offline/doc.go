// Package offline keeps a worker off the real network. On the stock Go runtime, package net is not simulated, so a library that
// dials by itself would send its requests to whichever real hosts have the simulated addresses.
// It also keeps the teardown that a worker repeats from reaching other processes.
//
// Owns: the seccomp filters that refuse those system calls.
//
// Does not own: noticing that a program dials by itself (zootest), or the filter of real processes (sim/host/trap).
//
// May import: sim/host/abi.
//
// Start reading at: Enter.
package offline

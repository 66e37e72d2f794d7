// Package abi says how Linux looks to a program on the architecture for which this binary is built: the numbers of system
// calls, the flags and structures that differ, and the names of the processor.
//
// Each architecture has one file, and all of them declare the same names. A platform without the simulator builds that of amd64.
//
// Owns: those values.
//
// Does not own: registers and instructions (sim/host/trap/internal/child/internal/arch), or what a call does (sim/host/trap).
//
// May import: nothing of this project. It is outside the pure zone, which is the same on every platform.
//
// Start reading at: amd64.go.
package abi

// Package usertest deals with a test of somebody else's module, for which a plan was saved.
//
// Owns: finding its package by the go command, building it as a worker, a digest of its source, and copying it, with what it needs, into a module of
// its own; and the same for a plan of a built-in scenario, which gets a test.
//
// Does not own: plans (hunt), or what a test does with them (zootest).
//
// May import: hunt, internal/lib/cmdline, internal/lib/self. It starts the go command and writes files, so it lies outside the pure zone.
//
// Start reading at: Find; for built-in scenarios, ExportBuiltIn.
package usertest

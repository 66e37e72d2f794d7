// Package settings holds all that a test has asked for, apart from its programs, as one value.
//
// Owns: that value, the table that says how each setting is read, what it needs and what it affects, and the precedence of
// scenario files, tests, variables and flags.
//
// Does not own: reading files, flags or the environment (the front ends), or changing a scenario (scenarios).
//
// May import: history, sim/fault, wire, sim/fault/defaults, internal/lib/spelling.
//
// Start reading at: Settings and Rows in table.go, then Request.Resolve.
package settings

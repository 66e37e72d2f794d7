// Package resolved is the input of one run: a scenario and a plan, with all defaults and choices settled.
//
// Owns: those two types, the roles of processes with their traits, and the kinds of guests.
//
// Does not own: resolving them (scenarios), or running them (runner and deployment).
//
// May import: the packages whose types are in its fields.
//
// Start reading at: Scenario.
package resolved

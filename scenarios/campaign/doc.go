// Package campaign adds pauses of the clients to a scenario. Hunts are in package hunt.
//
// Owns: Pauses.
//
// Does not own: the other opt-in faults, which are methods of scenarios.Scenario.
//
// May import: scenarios and its fault patterns.
//
// Start reading at: Pauses.
package campaign

// Package simstage is a simulated world in which the tests of clients and recipes tell their stories.
//
// Owns: a few servers, one machine with a program on it, and what goes wrong at the edge of each of the program's
// clients.
//
// Does not own: the stories (internal/testkit/clienttest, recipes), or faults that a seed draws (sim/fault).
//
// May import: internal/testkit/clienttest, client/native, scenarios, and the simulator.
//
// Start reading at: Start.
package simstage

// Package aim changes the drawn faults of a plan so that their targets and triggers exist.
//
// Owns: which triggers depend on the programs under test, and what replaces a target or a trigger that they lack. The faults of
// clients that a test has asked for, such as kills, are aimed at what the clients did in a run without faults.
//
// Does not own: drawing faults (sim/fault, scenarios), or the run that counts the triggers (scenarios/faults/planner).
//
// May import: sim/fault, clock and internal/lib/rng.
//
// Start reading at: World.Aim, then Clients.Aim.
package aim

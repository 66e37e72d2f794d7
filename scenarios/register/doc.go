// Package register is an example of a custom service: a register that a primary and its backups replicate, with its
// client and its checkers. Copy the directory into your module to start from it. README.md explains it.
//
// Owns: the servers (server.go, message.go), the client (client.go), the checkers (checkers.go), and the scenario
// (scenario.go).
//
// Does not own: any part of the simulation. The server uses only the interfaces of net, disk and clock.
//
// May import: net, disk and clock in the service; scenarios, sim, history, checkers and Porcupine to test it. Nothing
// internal.
//
// Start reading at: README.md, then Server in server.go, then Scenario in scenario.go.
package register

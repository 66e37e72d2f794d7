// Package compose reads a Compose file as containers, and groups them into roles.
//
// Each key of a service is applied, is known to change nothing in a simulation, or is an error (keys.go). So a key that
// Compose adds later is never silently dropped.
//
// Owns: what the keys mean here, and which services form a role.
//
// Does not own: the syntax, merging and interpolation (compose-go), or what a scenario file adds (scenarios/spec).
//
// May import: sim/host/container, internal/lib/secret, compose-go.
// It is outside the pure zone, and zootest must not import it.
//
// Start reading at: Load, then converter.service.
package compose

// Package replies reads from captured traffic whether a client's requests succeeded, whatever the client itself reported.
//
// Owns: which calls belong to a write, and when their replies confirm or deny it; and when a load has got only errors. Traffic
// that no decoder understands proves nothing.
//
// Does not own: the protocols (protocol), or what follows for a run (scenarios/internal/deployment).
//
// May import: clock, capture and protocol.
//
// Start reading at: Client.Write, then OnlyErrors.
package replies

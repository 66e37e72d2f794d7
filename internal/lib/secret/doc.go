// Package secret masks the values that a run gets from its user's environment, so that a finding can be passed on.
//
// Each byte of a value becomes an asterisk. Lengths and offsets stay, so packets and binary files can still be parsed.
//
// Owns: which values count as secrets, the encodings in which they are recognized, and their replacement.
//
// Does not own: where the values come from (scenarios/internal/runner, internal/host/container/compose).
//
// May import: nothing of this module. It is outside the pure zone, because it asks whether a value names a real file.
//
// Start reading at: NewMask.
package secret

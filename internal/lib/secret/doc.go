// Package secret masks passwords, so that a finding can be passed on. Every front end uses this one rule.
//
// A [Set] has the secrets that are known before a run, and the suspects: values of variables that become secrets if a program
// sends them. Logins in the traffic and in the source join it during the run. Each byte of a secret becomes an
// asterisk. Lengths and offsets stay, so packets and binary files can still be parsed.
//
// Owns: which values count as secrets, the encodings in which they are recognized, and their replacement.
//
// Does not own: where the values come from (scenarios/internal/deployment, sim/host/container/compose), or how a masked
// signature is matched (history/recorded).
//
// May import: nothing of this module. It is outside the pure zone, because it reads the environment and looks for real files.
//
// Start reading at: NewSet.
package secret

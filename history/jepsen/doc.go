// Package jepsen reads the histories that Jepsen, Knossos, Maelstrom and elle-cli write: EDN, JSON, history.txt and
// log lines.
//
// Owns: values and their equality, the four syntaxes, the order of events, pairing invocations with completions, and
// independent keys, and the conversion of list-append histories for package isolation.
//
// Does not own: what an operation means (jepsen/models), or conversion to our own history (history/edn).
//
// May import: internal/lib/textfile, history/listappend.
//
// Start reading at: Read.
package jepsen

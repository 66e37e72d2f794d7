// Package edn reads and writes histories as Jepsen has them: one map for each beginning and each
// end of an operation, in the notation of Clojure.
//
// Owns: the conversion to and from history.Log, and what operations are called there and here.
//
// Does not own: parsing (history/jepsen), histories (history), or what they must be like (checkers).
//
// May import: history, clock, history/jepsen.
//
// Start reading at: Read, then verbs in verbs.go.
package edn

// Package warnings is the table of warnings: what each kind means, what to do about it, and what it does to a verdict.
//
// A kind has one of three results:
//
//   - [Finding]: there is evidence that the program did wrong.
//   - [NoVerdict]: the test did not look at what it declared or asked for.
//   - [Note]: the test passes. If it is strict, it fails on the notes about the program.
//
// A new kind gets a constant in kinds.go, and a row in table.go. Prefer a new subject of an old kind. A mode that a test has asked
// for, and that cannot work on a runtime, gives [ModeLost]. The libraries of frameworks pass "--warn toolchain-limit=TEXT".
//
// Owns: the kinds, their rows and results, and the names under which a warning is accepted.
//
// Does not own: noticing a warning, counting it (hunt), or printing it (hunt/regression).
//
// May import: history, history/outcome.
//
// Start reading at: Row, then table.go.
package warnings

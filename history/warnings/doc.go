// Package warnings is the table of warnings: what each kind means, what to do about it, and which tests fail on it.
//
// The setting strict has levels, and a released level never gains a case. [Level1] fails on the doubts of release 7be64f90.
// Whatever that release did not report, and a correct program might also do, is of [Level2]:
//
//   - A new kind gets a constant in kinds.go, and a row with Level2 in table.go.
//   - A new case of an old kind sets Level: warnings.Level2 in its history.Warning. For a crash or an exception, set that field
//     of its recorded.ProvokedCrash or its unhandled.Exception, and the judge gives it to the warning.
//   - A mode that cannot work on a runtime gives [ModeLost], of the kind [ToolchainLimit]. Add it to the warnings of the run, or
//     to those of the test. The libraries of frameworks pass "--warn toolchain-limit=TEXT".
//
// "checks: all" is frozen too. A new optional checker gives warnings of Level2 (checkers/optional).
//
// Owns: the kinds, their rows, groups and levels, and the name under which a warning is accepted.
//
// Does not own: noticing a warning, counting it (hunt), or printing it (hunt/regression).
//
// May import: history, history/outcome, history/recorded.
//
// Start reading at: Row, then table.go.
package warnings

// Package registers judges histories of registers: what is read was the last thing written.
//
// Owns: the rule, and what a register is as a sequential program.
//
// Does not own: the search for an order (checkers/linear, checkers/internal/linearize), or how such histories are written down
// (history/edn).
//
// May import: checkers, checkers/linear, history, history/edn, checkers/internal/linearize, history/outcome.
//
// Start reading at: Model.
package registers

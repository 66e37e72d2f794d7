// Package linearize decides whether a history of one object is linearizable, in memory that grows linearly with the
// length of the history.
//
// It linearizes just in time (Lowe, "Testing for linearizability", 2017): a configuration is the next return that must
// be passed, the set of open operations that already took effect, and the state. Porcupine instead keeps one bit per
// operation of the whole history in each configuration, which is quadratic.
//
// Owns: the search, its budget, and the register as a problem for it.
//
// Does not own: history formats, other models, or findings.
//
// May import: nothing of this module.
//
// Start reading at: Check.
package linearize

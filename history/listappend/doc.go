// Package listappend has the transactions of a list-append history, as plain data.
//
// Owns: their types, which the readers of histories fill and the checker of isolation reads.
//
// Does not own: what is an anomaly.
//
// May import: nothing.
//
// Start reading at: Txn.
package listappend

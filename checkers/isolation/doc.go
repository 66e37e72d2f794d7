// Package isolation finds the anomalies in a history of transactions that append to lists and read them.
//
// Each value is appended to its key once, so a read shows the order of all appends before it. That order gives the
// dependencies of Adya's serialization graph (Weak Consistency, 1999), as Kingsbury and Alvaro describe (Elle, VLDB 2020).
// An anomaly is a read that no order explains, or a cycle in the graph. Snapshot isolation forbids the cycles that have no two
// anti-dependencies in a row (Cerone and Gotsman, Analysing Snapshot Isolation, 2016).
//
// Every anomaly that is reported is real. None is missed, with one exception: two appends to a key that no read has seen
// have no known order, so a violation of snapshot isolation that needs that order goes unnoticed.
//
// Owns: the levels and what they forbid, the graph, the searches, and the sentences that explain an anomaly.
//
// Does not own: files (jepsen), or runs and their findings (transactions).
//
// May import: history/listappend.
//
// Start reading at: Check.
package isolation

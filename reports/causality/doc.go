// Package causality tells which events of a finding can have influenced which others: those from which a
// chain of messages, and of events on one host after another, leads there.
//
// Owns: Order, which has a vector clock for each event, and what follows from it for those that contradict each
// other.
//
// Does not own: what happened (reports/travel), which messages there were (hunt reads them from
// the trace), or how an order is written down (reports/export).
//
// May import: reports, reports/travel, and history and clock for values.
//
// Start reading at: Of.
package causality

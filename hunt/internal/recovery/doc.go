// Package recovery says for how long a service without a leader was of no use.
//
// Owns: finding in the evidence of a run when a leader was lost, by what, when there was another one, when that
// committed, and whose sessions that cost; the distributions of it over many runs.
//
// Does not own: any demand. That a service recovers at all is judged by checkers, which also measure, whatever the
// cause, how long nobody led.
//
// May import: history, clock, wire; sim/fault, because evidence names faults by their clauses; history/outcome, for
// its distributions; reports/correct, for the titles of causes.
//
// Start reading at: Outage, then Of.
package recovery

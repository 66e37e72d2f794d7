// Package programs checks guests: programs and client libraries that are not ours, and that need not report anything.
//
// Owns: the rules about hangs, busy loops, leaks, reconnects and credentials; the rules for what a program declares
// (a view, a registration, a lock, leadership). A rule only observes a contradiction in the index
// (history/held). The table in checkers/internal/excuses decides whether that is a finding.
//
// Does not own: the evidence. sim/guest records goroutines, dials and declarations, history/tap the requests, and the
// servers each change of a node. The rules about hangs, busy loops, leaks and declarations need no ZooKeeper
// requests; where there are some, they name the cause more precisely.
//
// A false positive costs more than a missed bug. So each rule about progress applies only after the faults have ended,
// and only to a condition that has lasted. Telling the programs to stop would end most such conditions, so a run asks
// Undecided first.
//
// May import: checkers and its excuses, history, history/outcome, history/held, clock, wire; history/factkind.
//
// Start reading at: Rules.
package programs

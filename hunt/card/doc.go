// Package card is the verdict card of a campaign: which guarantee was tested under which class
// of faults, and what came of it.
//
// Owns: the classes of what can go wrong, from nothing to more than is promised to be survived;
// telling of a run which was the hardest; the table of guarantees by class, and how it is printed.
//
// Does not own: judging a run (checkers), or which runs there are (hunt).
//
// May import: checkers and the packages below it that have rules, history/outcome, history,
// sim/fault for the names of kinds, reports/correct for the titles of rules. Like reports it needs nothing else, so that go test of a user
// can print it.
//
// Start reading at: Class, then Tally, then Card.Write.
package card

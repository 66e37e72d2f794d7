// Package plots draws outcomes, and anything else that is numbers.
//
// Owns: Timeline, which shows who did what, when, and under which faults; Measures, what a run was like for its clients;
// Campaign, the plots of a hunt; Shares, how long something took; and Graphs, which those are made of. All are SVG or PNG, and
// the same numbers give the same bytes.
//
// Does not own: any judgement, and no text reports; those are in package reports, which
// does without a plotting library.
//
// May import: history/outcome, history, wire and clock for values; reports and its actors, and reports/travel
// for the steps and bars of a finding; gonum.org/v1/plot.
//
// Start reading at: TimelineOf, then collect; for the others Graph.
package plots

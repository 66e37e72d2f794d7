// Package reportdir writes the pictures of a finding, the page of a hunt, and the directory of a single run, for the command line and for
// zootest alike.
//
// Owns: the files of the plots, which files the findings of one run share, and what the report of a run without a finding says first.
//
// Does not own: the data and the text reports of a finding. Package campaign writes those, without a plotting library.
//
// May import: reports, reports/plots, scenarios, hunt, history/outcome, pcapng, ownfiles and checkers/declared.
//
// Start reading at: Plots.
package reportdir

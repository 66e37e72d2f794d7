// Package reports renders findings and runs for people.
//
// Owns: the sentence for each event (Events), the choice of the events that a reader needs (Story), Brief and Text for a
// terminal or a test log, Markdown for an issue, Run for one run, and the escaping of untrusted names.
//
// Does not own: any decision: scenarios and checkers reach verdicts, shrink and confirm. Plots are in reports/plots,
// so that zootest needs no plotting library, and the HTML report is in reports/page.
//
// May import: history/outcome, history/edn, history, clock and wire, for values; reports/correct, reports/internal and
// history/traffic; history/held, recorded and factkind. Only the files named for ZooKeeper import wire.
//
// Start reading at: Finding, then Story, and subject.go for what a timeline follows.
// Sources offer events with a rank (offers), selector.go sorts and cuts that list, and a wording tells each event.
package reports

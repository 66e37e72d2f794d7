// Package zoo is the bench of bugs: how long a hunt takes to find each of those that can be switched on in
// the servers.
//
// Owns: the rules of the bench, measuring, the file of results, and what is said of them.
//
// Does not own: the bugs (node/bugs), the strategies (hunt/search), or running (hunt).
//
// May import: scenarios and its parts, node/bugs. It lies outside the pure zone: it measures processor
// time. What was found, and after how many runs, does not depend on that, but for where the budget ends.
//
// The rules: nothing changes but the switch. Every bug is hunted in the same scenarios, by turns or as the
// strategy divides the runs, with the seeds that come next; no scenario, knob or plan is made for one of them, and
// the scenario that shows a bug best, which node/bugs names, is not used. A finding counts if its plan has none
// without the switch. Every third bug, by name, is kept out of the tuning of strategies, and counted by itself.
//
// Start reading at: Bench.Measure.
package zoo

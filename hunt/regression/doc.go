// Package regression is the one test that go test, JUnit, pytest and hunt --plans all run: the saved plans, then a hunt, whose
// failure is kept as a plan. The command plans uses its first step.
//
// Owns: that sequence, when a plan is written, its Result, and the sentences that say what a result proves.
//
// Does not own: running plans or seeds (hunt), the verdict (checkers/verdict), which files belong to a test,
// or showing a result (zootest, cmd/zoobreak).
//
// May import: scenarios with campaign and worker, history, sim/fault, and internal packages.
//
// Start reading at: Test.Run.
package regression

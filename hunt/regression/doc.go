// Package regression is the one driver of a test, for every front end: go test, JUnit, pytest, and the commands hunt and
// plans. A test runs its saved plans, then its seeds, keeps the plan of a new finding, and comes to one Result. Plain hunt is a
// test without folders of plans, and the command plans is one without seeds.
//
// Owns: how settings decide the course of a test (course.go), its verdict (conclusion.go), what differs between front ends
// (front.go), when a plan is written, and the sentences that say what a result proves.
//
// Does not own: running plans or seeds (hunt), the rules of a verdict (checkers/verdict), starting workers, which files of a
// folder belong to a test, or showing a result (zootest, cmd/zoobreak).
//
// May import: hunt, and the folders below it. It lies outside the pure zone, because it reads and writes the files of plans.
//
// Start reading at: New and Test.Run.
package regression

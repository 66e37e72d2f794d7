// Package compat tests the two promises: a program that follows the manual of the last release keeps working, and what any
// release stored still opens.
//
// Owns: the check of that manual against the checkout, the replay of each release's files, the verdicts of sample projects,
// and the type check for platforms on which no test runs.
//
// Does not own: tests of what any of these do.
//
// May import: golang.org/x/tools. It is a module of its own, so that this stays out of users' modules. It reads the releases
// from git history, and so needs a full clone.
//
// Start reading at: TestManualOfTheLastReleaseHolds.
package compat

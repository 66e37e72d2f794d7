// Package compat tests the two compatibility promises: a program written against a
// release keeps working, and what a release stored still opens.
//
// Owns: the API diff against each release, the golden list of its flags, names, JSON
// fields, routes and signatures, the replay of files that it wrote, the digests of pinned
// plans, the verdicts of ordinary projects, its scenario files, declarations and variables, and the type check for platforms
// on which no test runs.
//
// Does not own: tests of what any of these do.
//
// May import: golang.org/x/exp/apidiff and golang.org/x/tools. It is a module of its own,
// so that they stay out of users' modules. It reads the releases from git history, and so
// needs a full clone.
//
// Start reading at: TestAPIOfTheReleaseIsKept.
package compat

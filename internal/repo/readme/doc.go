// Package readme keeps the documents true.
//
// Owns: the tests that run what README.md and the pages under docs/ show: go tests in a module outside this one,
// commands, exit codes; that the requests of docs/reference/test-server.md are answered;
// that links between documents lead somewhere; and the limits on their length.
//
// Does not own: the documents, or any test of what they are about.
//
// May import: the standard library and testify. It starts the go command and the programs
// that come of it, so it lies outside the pure zone.
//
// Start reading at: TestGoTestOfALock.
package readme

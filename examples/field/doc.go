// Command field hunts publicly reported bugs in real ZooKeeper libraries, and prints which of them zoobreak finds.
// Run it with make field.
//
// Each directory below this one is a module with the tests of one library. Its go.mod selects the newest release, and
// its other .mod files select older ones. The tests build only in tier B, because the libraries dial by themselves.
//
// Owns: the list of cases, building and running their tests, and the tables.
//
// Does not own: the checks. A test declares what its program believes, and zootest does the rest.
//
// May import: history/outcome, to match signatures as zootest does.
//
// Start reading at: cases.go.
package main

// Command reported hunts bugs that users of Go, Java and Python libraries have reported, in the releases that had them.
//
// Owns: the table of bugs, the installation of their releases, and the rule by which one counts as found.
//
// Does not own: the build of zoobreak, which it is given, or the tests that it takes from the examples.
//
// May import: nothing of this project. It knows the build only by its command line and its files.
//
// Start reading at: score.go.
package main

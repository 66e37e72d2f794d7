// Package apachezk finds an installation of Apache ZooKeeper, and runs small Java programs against Debian's for tests that
// compare zoobreak with it.
//
// Owns: where Java and the jars are, and skipping a test on a machine without them.
//
// Does not own: the programs, which are in the testdata of the tests, or servers under simulation (scenarios/apache).
//
// May import: nothing of this module.
//
// Start reading at: ClassPath.
package apachezk

// Package apachezk runs small Java programs against Debian's Apache ZooKeeper, for tests that
// compare zoobreak with it.
//
// Owns: where the jars are, and skipping a test on a machine without them.
//
// Does not own: the programs, which are in the testdata of the tests.
//
// May import: nothing of this module.
//
// Start reading at: Run.
package apachezk

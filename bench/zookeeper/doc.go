// Command zookeeper holds our server against a real Apache ZooKeeper on this machine.
//
// Owns: three servers of each kind side by side, one load on them by turns, what it makes of
// that (ratios of runs that were neighbours, and their medians), and the recordings, played
// against the real one too.
//
// Does not own: how a server of a kind is started; a launcher does that (scripts/launcher.sh,
// scripts/zookeeper.sh). Nor any target.
//
// May import: internal/testkit/conformance, internal/testkit/testport, github.com/go-zookeeper/zk.
//
// Start reading at: main.
package main

// Package zkdata reads the znodes from a data directory of Apache ZooKeeper 3.4 to 3.9. It never
// writes to it.
//
// Owns: ZooKeeper's snapshot and transaction log formats, and replaying a log over a fuzzy snapshot.
//
// Does not own: zoobreak's own files (package node/txnlog), or the tree (package node/tree).
//
// May import: node/tree, wire.
//
// Start reading at: Read.
package zkdata

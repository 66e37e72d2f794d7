// Package requests identifies the ZooKeeper requests of a history, and says which of them became each transaction.
//
// A transaction names its request by a session and an xid, but the protocol requires neither that xids are unique nor that they
// grow. The Java client counts from 1 for each session, kazoo from 1 for each connection, node-zookeeper-client from 0, and
// the C client once for the whole process. Code that compares requests with transactions must therefore use an [Index].
//
// Owns: the identity of a write request.
//
// Does not own: the matching of replies to requests, which history/tap does for each connection.
//
// May import: history, wire.
//
// Start reading at: NewIndex.
package requests

// Package zooserver runs a ZooKeeper server or ensemble inside an ordinary Go test. It starts at once, stops with the
// test, and injects each fault with one call.
//
//	z := zooserver.Start(t)
//	conn, _, err := zk.Connect(z.Addrs(), 10*time.Second)
//	lost := z.LoseReply("create", "/lock/*", 1) // the node is created, and the reply is lost
//	...
//	<-lost.Fired()
//	z.ExpireSession(conn.SessionID())
//
// In a testing/synctest bubble, with InMemory, the servers use virtual time too, so waiting for a session to expire
// takes no real time.
//
// The server is that of "zoobreak serve", with its election and log, on files in memory. A fault never shows a client
// anything that a real ensemble could not. To search many schedules of faults, use package zootest.
package zooserver

// Owns: starting and stopping the servers of an ensemble in one process, with or without ports, and reporting faults
// that never fired.
//
// Does not own: the server (server), faults and snapshots (server/control), or any client library.
//
// May import: server and its parts, net/memnet, disk/memdisk.
//
// Start reading at: Start.

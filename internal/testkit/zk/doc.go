// Package zk is client.Client on github.com/go-zookeeper/zk, so that programs which are written
// on that interface run with the library that most of Go uses, against any ZooKeeper.
//
// What the library cannot do:
//
//   - MultiRead, AddWatch, Ephemerals, Descendants, WhoAmI, Watch.Remove, nodes with a time to
//     live and containers in a Multi: ErrUnimplemented. Lacks lists the methods.
//   - A write whose context ends is of unknown outcome even if it was not sent: the library does
//     not take requests back, and does not say which of them have left.
//   - Create reads the Stat behind the create, and Reconfig the configuration: not one instant.
//   - Two tasks that call at once are served in any order, and an event may come behind an
//     answer that shows its change: the library hands both to goroutines.
//   - Timeout is what was asked for, not what was granted, and Lost counts from when the library
//     noticed that it was disconnected.
//   - There is no receipt, and no policy but its own, client.GoZK.
//
// Owns: the translation.
//
// Does not own: a session; the library does.
//
// May import: client, client/realtime, wire, and the library.
//
// Start reading at: Connect, then call.
package zk

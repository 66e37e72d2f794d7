// Package etcdtap follows the queues of etcd's locks and elections in the traffic of real processes.
//
// Owns: as much of HTTP/2, gRPC and etcd's messages as shows when a key joins a queue, when its owner is told that it
// is first, and by which revision it is gone. Headers are not decoded: the requests of the recipe in etcd's package
// concurrency are recognized by their fields. Traffic under TLS, and a lock that the server takes for its client, show nothing.
//
// Does not own: the rule (checkers/programs).
//
// May import: clock, history, wire, sim/host/machine/socket.
//
// Start reading at: Observer.Tap.
package etcdtap

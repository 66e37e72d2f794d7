// Package clienttest holds every client of the service to one suite, in every world, on every
// implementation of the service.
//
// Owns: the stories, and what a world must be able to do so that they can be told.
//
// Does not own: a world. The tests of this package have them: client/native in the simulator,
// the same over TCP to a server of ours, internal/testkit/zk to that server, and both to Apache ZooKeeper
// where ZOOBREAK_ZOOKEEPER says where one is.
//
// May import: client, and testify.
//
// Start reading at: World, then Run, then the stories.
package clienttest

// Package etcdraft is a register that go.etcd.io/raft/v3 replicates, in the simulated world: the library without any change, and what it leaves to
// who uses it, which is the disk, the network and the clock. Two mistakes with it can be made on purpose.
//
// Owns: the server.
//
// Does not own: its clients, what they do, what goes wrong, and how that is judged (scenarios/register).
//
// May import: the library; net, disk and clock; scenarios/register and what its scenario is made of.
//
// Start reading at: README.md, then Server.proceed.
package etcdraft

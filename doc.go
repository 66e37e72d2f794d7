// Package zoobreak is the front page of a deterministic simulation testbed for coordination. It declares nothing.
//
// zoobreak runs your clients and servers on a simulated network, clock and disk, injects faults, and checks what
// happened. A seed decides everything, so a failure comes back as a small plan that replays.
//
// Most users import one package, and few need more than these seven.
//
// To test your code:
//
//   - [github.com/zoobreak/zoobreak/zootest] runs it under faults from go test, and checks its properties. Start here.
//   - [github.com/zoobreak/zoobreak/zootest/zoorapid] draws the operations of such a test with rapid.
//   - [github.com/zoobreak/zoobreak/zooserver] starts a ZooKeeper inside an ordinary test.
//
// To use the built-in ZooKeeper client:
//
//   - [github.com/zoobreak/zoobreak/recipes] has locks, elections, groups, barriers and queues.
//   - [github.com/zoobreak/zoobreak/client] is the interface on which they are written.
//   - [github.com/zoobreak/zoobreak/client/dial] connects that client to real servers.
//   - [github.com/zoobreak/zoobreak/client/realtime] runs its programs in real time.
//
// The manual also shows some names of history, sim/fault, scenarios and workloads, for custom checkers, faults and services.
// Only what it shows is promised to keep working. Programs in other languages are tested with the command,
// [github.com/zoobreak/zoobreak/cmd/zoobreak].
package zoobreak

// Owns: the front page of go doc.
//
// Does not own: any code.
//
// May import: nothing.
//
// Start reading at: ARCHITECTURE.md.

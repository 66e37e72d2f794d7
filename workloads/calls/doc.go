// Package calls makes the calls of a ready workload as HTTP requests or Redis commands, on the sockets of a simulated host.
// No process runs for them. docs/reference/calls.md describes them for users.
//
// Outcomes follow from three invariants:
//
//   - A call has failed only if no byte of it was sent, or if a reply proves that it had no effect. After any other error its
//     outcome is unknown.
//   - A call that may have had an effect is never sent again, unless the server redirects it.
//   - A connection is kept only after a whole reply, and only while nothing else arrives. So no reply is taken for that of a
//     later call.
//
// Owns: the templates of requests, connections, redirects, and what a reply means.
//
// Does not own: the fields of the file (scenarios/spec), timeouts and the history (workloads/driver), or the
// framing of replies (history/traffic/protocol).
//
// May import: clock, workloads/workload, sim/host/machine/cpu, sim/host/machine/socket,
// history/traffic/protocol, clock/kernel.
//
// Start reading at: Client.Call, then redis.go.
package calls

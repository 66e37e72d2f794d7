// Package realrun replays a plan of ZooKeeper's clients on plain processes, in real time.
//
// The proxy is the usual world, whose kernel follows the real clock. Each client has one loopback port for each server, and a
// connection to it continues from that client's simulated host. So faults, triggers, the history and the checkers are those
// of any run. With Apache's server, the built-in ones only pass connections on, as long as they have a quorum.
//
// All state belongs to the kernel's goroutine. Others only block on the operating system, and post what they get.
//
// Owns: the real clock, processes, ports and temporary files of such a run; its debugger; which faults apply; which runs count.
//
// Does not own: the phases of a run (scenarios), what output and exits mean (sim/host/trap), or reports.
//
// May import: scenarios, sim, the simulated host, wire, and the packages that find and observe Apache's server.
//
// Start reading at: Replay, then run.go and bridge.go.
package realrun

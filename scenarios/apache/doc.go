// Package apache observes and checks unmodified servers of Apache ZooKeeper that run as real processes.
//
// The built-in servers report what they do. Apache's do not, so an Observer derives the same facts from outside: the
// committed order from the packets that leaders send, roles from the servers' logs, and what is durable from their disks.
// When the faults are over, an audit reads the whole tree of each server, and compares it with the committed transactions.
// A server that becomes read-only is read in the same way at once.
//
// Owns: the servers' settings, the protocol between leader and learner, the members in force, the audit, the checkers of that evidence, and the
// list of known bugs. Also their part of a simulated run, from installation to the final audit (run*.go).
//
// Does not own: finding the installation (scenarios/apachezk), the file formats (node/zkdata), running a process
// (sim/host/trap), or the drawing of plans (scenarios).
//
// May import: sim, scenarios/apachezk, checkers, client, history, wire, node/tree, node/quorum, node/zkdata, the machine's sockets and files, and the interfaces
// of clock, net and disk.
//
// Start reading at: Observer, then order.go, then Checkers. causes.go names a finding after a known bug.
package apache

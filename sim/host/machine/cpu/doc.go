// Package cpu is the processor of a guest's host, as the fault slowcpu sees it.
//
// A guest's computation takes no virtual time, so its network traffic stands for its work: each write to a socket, and each
// read that returns data, is one task. While the host is slow, tasks take turns on one core, and the thread or goroutine of
// each waits. Timers stay punctual. So an idle program answers a little late, and a busy one builds up a backlog.
//
// Owns: the queue of tasks, and how long each takes.
//
// Does not own: which calls are tasks, and how their callers wait (sim/guest, sim/host/trap).
//
// May import: clock/kernel.
//
// Start reading at: Core.Submit.
package cpu

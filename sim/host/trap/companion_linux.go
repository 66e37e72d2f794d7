//go:build amd64 || arm64

package trap

import (
	"slices"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/sim/callsites/golang"
	"github.com/zoobreak/zoobreak/sim/callsites/goroutines"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/remote"
)

// noteDialer notes who connects a socket. Unlike call sites, every run needs that: the checkers know the defects of some
// libraries, and tell leaks apart by where they were dialed. Outside a Go test, only the clients of ZooKeeper matter.
func (t *thread) noteDialer(s *socket.Socket, port uint16) {
	switch g := t.host.guest; {
	case g.config.Companion != nil:
		g.config.Companion.Dials(s, t.goStack())
	case port == uint16(record.ZooKeeperPort) && s.Type() == socket.Stream:
		if b, err := golang.Open(t.Executable()); err == nil {
			g.dialers[s] = goroutines.LibraryIn(t.stackIn(b))
		}
	}
}

// goStack returns that of the goroutine whose call the thread makes. It is empty if it cannot be read.
func (t *thread) goStack() goStack {
	if b := t.host.guest.goBinary(t.process.executable); b != nil {
		return t.stackIn(b)
	}
	return nil
}

func (t *thread) stackIn(b *golang.Binary) (stack goStack) {
	var m remote.Memory
	_ = m.Visit(t.Thread, func() { stack = b.Loaded(t.auxv).StackOf(&m, t.id) })
	return stack
}

func (t *thread) auxv() []byte { return t.ProcFile("auxv") }

// goBinary returns nil if the runtime of an executable cannot be read. Package zootest warns of that for its own.
func (g *Guest) goBinary(executable string) *golang.Binary {
	b, err := golang.Open(g.realFile(executable))
	if err != nil || b.IsPIE && g.config.Rules.GoClientsNeedNonPIE {
		return nil
	}
	return b
}

// The monitor thread of Go's runtime costs three calls whenever an idle program gets a message, which is a quarter of all. It has
// work only if another thread waits while it holds a processor, or spins. So in a companion's program it sleeps on until then.

// longestDoze bounds how late it preempts a goroutine that keeps making calls, none of which waits.
const longestDoze = int64(100 * time.Millisecond)

type dozingMonitor struct {
	thread *thread // nil unless it dozes
	due    int64   // the end of the sleep that it has asked for
}

// dozeUntil returns the end of a thread's call of nanosleep. The monitor is the first thread that the runtime starts.
func (t *thread) dozeUntil(due int64) int64 {
	p := t.process
	waitsElsewhere := func(other *thread) bool { return other != t && other.hasBlocked && other.holdsProcessor() }
	if t.host.guest.config.Companion == nil || t.id != p.id+1 || slices.ContainsFunc(p.threads(), waitsElsewhere) {
		return due
	}
	p.monitor = dozingMonitor{t, due}
	return max(due, t.host.now()+longestDoze)
}

// holdsProcessor reports whether the call in which a thread waits may be that of a goroutine. Idle threads wait in the others.
func (t *thread) holdsProcessor() bool {
	return t.Number != syscall.SYS_EPOLL_PWAIT && t.Number != syscall.SYS_FUTEX
}

// wakeMonitor is called when a thread has blocked. A wait for a futex counts here, because it may be one of C code.
func (t *thread) wakeMonitor() {
	m := t.process.monitor
	if m.thread == nil || m.thread == t || t.Number == syscall.SYS_EPOLL_PWAIT {
		return
	}
	t.process.monitor = dozingMonitor{}
	if m.thread.Number == syscall.SYS_NANOSLEEP {
		m.thread.wait.deadline = min(m.thread.wait.deadline, m.due)
	}
}

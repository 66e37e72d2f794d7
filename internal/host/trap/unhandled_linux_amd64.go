package trap

import (
	"path"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/internal/histories/recorded"
	"github.com/zoobreak/zoobreak/internal/host/callsites/processes"
	"github.com/zoobreak/zoobreak/internal/host/trap/unhandled"
)

// futures is the state of a process whose executors are watched.
type futures struct {
	processes.Futures
	nextSearch int64 // on the monotonic clock
}

// searchInterval limits the searches for FutureTask in a JVM that starts no thread, since a snapshot keeps all that is read.
const searchInterval = int64(250 * time.Millisecond)

// hasLeftProgram reports whether the main thread of Python is past the program's code.
func (t *thread) hasLeftProgram() bool {
	return processes.HasLeftPython(t.process.executable, t.stopped())
}

// watchesFutures is true for one JVM of a host at most. The runs from a snapshot share the code of the probes, and must agree on it.
func (t *thread) watchesFutures() bool {
	h, p := t.host, t.process
	return p == h.first && path.Base(p.executable) == "java" && !h.rules.UnjudgedEndings && h.guest.step == nil && h.guest.runsUsersCode()
}

// searchFutures is called for each system call. An executor starts or wakes a thread before its first task runs.
func (t *thread) searchFutures() {
	f := &t.process.futures
	if f.IsSettled() || !t.mayWake() || t.Number != syscall.SYS_CLONE && t.host.mono < f.nextSearch || !t.watchesFutures() {
		return
	}
	f.nextSearch = t.host.mono + searchInterval
	f.Probe(t.stopped(), t.host.probeStubs())
}

// passFuture takes a thread that has stopped in a probe.
func (t *thread) passFuture() {
	g, f := t.host.guest, &t.process.futures
	if x, has := f.Probed(t.stopped(), t.Args[0]); has {
		e := unhandled.Exception{Moment: g.moment(), Part: x.Part, Text: x.Text, Stack: x.Stack}
		if x.IsRead {
			g.unhandled().Taken(e)
		} else {
			g.unhandled().Add(e)
		}
	}
	if !f.SeesReads() {
		g.unhandled().Forget(recorded.FutureTask)
	}
}

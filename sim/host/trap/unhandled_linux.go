//go:build amd64 || arm64

package trap

import (
	"path"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/sim/callsites/processes"
	"github.com/zoobreak/zoobreak/sim/host/trap/internal/unhandled"
)

// futures is the state of a process whose executors are watched.
type futures struct {
	processes.Futures
	nextSearch int64 // on the monotonic clock
}

// searchInterval limits the searches for FutureTask in a JVM that starts no thread, since a snapshot keeps all that is read.
const searchInterval = int64(250 * time.Millisecond)

func (p *process) isJava() bool { return path.Base(p.executable) == "java" }

// printingThread is an unhandled.Printer. Embedding the thread would compile a wrapper for each of its methods.
type printingThread struct{ thread *thread }

func (p printingThread) HasLeftProgram() bool {
	t := p.thread
	isMain := t.id == t.process.id && t.process == t.host.first
	return isMain && processes.HasLeftPython(t.process.executable, t.stopped())
}

func (p printingThread) JavaStack() []history.Site {
	t := p.thread
	if !t.process.isJava() {
		return nil
	}
	return t.process.futures.Stack(t.stopped())
}

// watchesFutures is true for one JVM of a host at most. The runs from a snapshot share the code of the probes, and must agree on it.
func (t *thread) watchesFutures() bool {
	h, p := t.host, t.process
	return p == h.first && p.isJava() && !h.rules.FuturesUnwatched && h.guest.step == nil && h.guest.runsUsersCode()
}

// searchFutures is called for each system call. An executor starts or wakes a thread before its first task runs.
func (t *thread) searchFutures() {
	f := &t.process.futures
	if f.IsSettled() || !t.mayWake() || t.Number != syscall.SYS_CLONE && t.host.mono < f.nextSearch || !t.watchesFutures() {
		return
	}
	f.nextSearch = t.host.mono + searchInterval
	f.Probe(t.stopped(), t.host.probeStubs())
	t.noteUnseenFutures()
}

func (t *thread) noteUnseenFutures() {
	if x, problem := &t.host.guest.exceptions, t.process.futures.Problem; problem != nil && x.unwatched.Name == "" {
		x.unwatched = processes.UnreadJVM(t.stopped(), problem)
	}
}

// passFuture takes a thread that has stopped in a probe.
func (t *thread) passFuture() {
	g, f := t.host.guest, &t.process.futures
	for _, x := range f.Probed(t.stopped(), t.Args[0]) {
		e := unhandled.Exception{Moment: g.moment(), Part: x.Part, Text: x.Text, Stack: x.Stack}
		switch x.Event {
		case processes.Stored:
			g.unhandled().Add(e)
		case processes.Taken:
			g.unhandled().Taken(e)
		case processes.Dropped:
			g.unhandled().Add(e)
		}
	}
	t.noteUnseenFutures()
	if !f.SeesReads() {
		g.unhandled().Forget(recorded.FutureTask)
	}
}

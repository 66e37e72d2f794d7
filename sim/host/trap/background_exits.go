//go:build linux && (amd64 || arm64)

package trap

import (
	"bytes"
	"cmp"
	"path"
	"slices"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/sim/host/trap/internal/unhandled"
	"github.com/zoobreak/zoobreak/sim/host/trap/lines"
)

// crashSignals are those that a bug raises. A pool ends its workers with others.
var crashSignals = []syscall.Signal{syscall.SIGSEGV, syscall.SIGBUS, syscall.SIGILL, syscall.SIGFPE, syscall.SIGABRT, syscall.SIGTRAP}

// workerAge is how long another program than its parent's must have run to count as a worker.
const workerAge = 3 * time.Second

func (p *process) isWatched() bool {
	return p.host.guest.watchesBackground() && !p.host.health.includes(p)
}

// noteWrite keeps what goes to standard error, even if that is a pipe or a file.
func (t *thread) noteWrite(d *description, b []byte) {
	if d == t.process.descriptors[syscall.Stderr].description && t.process.isWatched() {
		t.lastWords.Add(b, t.host.guest.kernel.Now())
		t.notePurpose(b)
		if lines.EndsVirtualThread(b) {
			t.noteEnd()
			t.lastWords, t.diesOnPurpose = lines.LastWords{}, false
		}
	}
}

// notePurpose asks the JVM about an AssertionError while it is printed, because it is gone when the thread ends.
func (t *thread) notePurpose(printed []byte) {
	if t.process.isJava() && bytes.Contains(printed, []byte("java.lang.AssertionError")) {
		t.diesOnPurpose = t.process.futures.DiesOnPurpose(t.stopped())
	}
}

// noteEnd is called when a thread ends, and its process goes on.
func (t *thread) noteEnd() {
	g := t.host.guest
	switch f, main := t.lastWords.OfThread(g.kernel.Now()); {
	case main:
		t.process.uncaught = f
		if t.process == t.host.first {
			g.unhandled().Add(unhandled.Exception{Moment: g.moment(), Part: recorded.MainThread, Text: f.Message, Stack: t.lastWords.Raised(g.kernel.Now())})
		}
	case f.Exception != "" && t.process.isWatched():
		g.crashedBelow("", f, t.diesOnPurpose)
		if g.sites != nil {
			g.sites.Raised(f.Message, t.lastWords.Raised(g.kernel.Now()))
		}
	}
}

// noteEnd is called while a process that ends still has its threads and descriptors. An exit code alone is no crash: a backend
// of PostgreSQL exits with 1 when it loses its client.
func (p *process) noteEnd(how Exit) {
	if p == p.host.first || how == (Exit{}) || !p.isWatched() {
		return
	}
	g, f := p.host.guest, p.uncaught
	for _, t := range p.threads() {
		f = cmp.Or(f, t.lastWords.OfProcess(g.kernel.Now()))
	}
	if slices.Contains(crashSignals, how.Signal) || how.Signal == 0 && f.Exception != "" && p.isWorker() {
		f.Exit = how.String()
		g.ofChildren = append(g.ofChildren[max(0, len(g.ofChildren)-maxBackgroundCrashes):], f.Message)
		g.crashedBelow(path.Base(p.command), f, false)
	}
}

// isWorker tells a part of the program from a command whose caller looks at the exit code, as in "until python3 ping.py".
func (p *process) isWorker() bool {
	if p.parent == nil || p.parent.executable == p.executable {
		return true
	}
	if caller := path.Base(p.parent.executable); slices.Contains(shells, caller) || caller == "busybox" || caller == "timeout" {
		return p.readsNothing() && !p.parent.readsNothing()
	}
	return time.Duration(p.host.now()-p.started) >= workerAge
}

// readsNothing reports whether standard input is /dev/null, which a shell gives to a command that ends with "&".
func (p *process) readsNothing() bool {
	input, isOpen := p.descriptors[syscall.Stdin]
	if !isOpen {
		return false
	}
	d, isDevice := input.file.(device)
	return isDevice && d.minor == nullDevice
}

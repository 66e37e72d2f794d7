//go:build zoobreak_exact

package guest

import (
	"fmt"
	"runtime"
	"runtime/debug"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/exact"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

func init() {
	exact.HookExit(exits)
	exact.HookPanic(func(value any) { crashed(fmt.Sprint(value)) })
	exact.HookSyncPoints(func() { exact.Current().(*Process).reachSyncPoint() })
	exact.HookIdentity(func() (string, int) {
		p := exact.Current().(*Process)
		return p.Host(), maxRealPID + p.number
	})
}

// maxRealPID is the greatest process id that Linux allows. Those of guests are above it, so that a guest which
// signals its own id reaches no real process.
const maxRealPID = 1 << 22

// exits is called by os.Exit. It does not return in a guest that can end alone.
func exits(code int) {
	p, ok := exact.Current().(*Process)
	if !ok || p.spec.Exits == nil || p.wasRefused() {
		crashed(fmt.Sprintf("os.Exit(%d)", code))
		return
	}
	if !p.over() {
		p.post(0, exitRequest{code, takeCallers(), p.lastLine()})
		<-p.b.tornDown
	}
	runtime.Goexit()
}

// lastLine returns what the incarnation has logged or printed last.
func (p *Process) lastLine() record.Printed {
	if last := p.said.Load(); last != nil {
		return *last
	}
	return record.Printed{}
}

// exitRequest stops all goroutines of a process, until its supervisor kills it in the same instant.
type exitRequest struct {
	code int
	from callers
	last record.Printed // when it called os.Exit: other goroutines may log until the driver stops them
}

func (r exitRequest) apply(p *Process) {
	if p.over() || p.dead.Load() || p.hasExited {
		return
	}
	p.hasExited = true
	exact.Pause(p.number)
	x := Exit{Code: r.code, Breaks: p.breaks, LastLine: r.last, Stack: sites(fromCaller(r.from.frames()))}
	x.WasTold, x.Record = !p.Running(), p.machine.Record
	p.spec.Exits(x)
}

// crashed is called when a goroutine is about to end the operating system's process. It ends only the guest, and
// does not return, for a server, for what is left of a killed guest, and after a refused call, which the history must keep.
func crashed(why string) {
	p, ok := exact.Current().(*Process)
	if !ok || p.spec.Supervisor == nil && !p.dead.Load() && !p.wasRefused() {
		return
	}
	if !p.over() && !p.exitOnDiskError(why) {
		p.b.inbox.fail(&PanicError{Process: p.spec.Name, Stack: fmt.Sprintf("%s\n%s", why, debug.Stack())})
		<-p.ctx.Done()
	}
	runtime.Goexit()
}

// wasRefused reports whether a call of the process has been refused.
func (p *Process) wasRefused() bool {
	for r := p.b.limits.latest.Load(); r != nil; r = r.earlier {
		if r.process == p && r.limit.Kind == history.RefusedCall {
			return true
		}
	}
	return false
}

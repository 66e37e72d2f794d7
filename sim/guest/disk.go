package guest

import (
	"fmt"
	"runtime"
	"strings"
	"sync/atomic"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/host/guestfs"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

// Dir returns the directory of this machine's simulated disk. What the program writes there by package
// os, syscall or x/sys/unix is still there for its next incarnation, except what a power loss takes.
// Each incarnation gets another name for it, because libraries keep package-level state by path; earlier names stay valid.
// Dir panics if the process's role has no disk.
func (p *Process) Dir() string {
	if p.spec.Disk == nil {
		panic("guest: " + p.spec.Name + " calls Dir and has no disk: set Disk in its role")
	}
	return guestfs.RootOf(p.number)
}

// mount gives the process its use of its host's files.
func (p *Process) mount() {
	env := &diskEnv{p: p, noise: p.machine.Key.Of("disk"), callers: map[callers]*diskCaller{}}
	if p.machine.Disk == nil && p.spec.OwnFiles && Exact && guestfs.Supported {
		p.files = p.b.files.Mount(p.spec.Index, env, p.number)
	} else if p.machine.Disk != nil {
		p.syncs = syncs{p: p, waiting: map[uint64]chan struct{}{}}
		p.syncs.actor = p.b.k.Register(fmt.Sprintf("disk of %s, incarnation %d", p.spec.Name, p.machine.Incarnation), &p.syncs)
		p.files = guestfs.Mount(p.machine.Disk, env, p.number)
	}
}

// unmountAll frees what the disks hold of the real machine. No guest may run afterwards.
func (b *Bubble) unmountAll() {
	for _, p := range b.processes {
		if p.files != nil {
			p.files.Close()
		}
	}
}

// diskEnv implements guestfs.Env.
type diskEnv struct {
	p                   *Process
	noise               rng.Key
	refused, syncedTemp atomic.Bool
	callers             map[callers]*diskCaller // guarded by the session's lock
}

func (e *diskEnv) Now() time.Time         { return nowUnderLock() }
func (e *diskEnv) Sleep(d time.Duration)  { time.Sleep(d) }
func (e *diskEnv) Noise() rng.Key         { return e.noise }
func (e *diskEnv) BeforeChange()          { e.p.reachPoint(diskCall) }
func (e *diskEnv) AfterRename()           { e.p.reachPoint(renamed) }
func (e *diskEnv) Elapsed() clock.Instant { return e.p.b.now() }

func (e *diskEnv) AwaitSync(s *fs.Sync) {
	if s.Dirty {
		e.p.reachPoint(unsynced)
	}
	done := make(chan struct{})
	e.p.post(0, syncRequest{s.Took, done})
	<-done
}

func (e *diskEnv) BusError() {
	const why = "SIGBUS: a store through a mapping needs space, and the disk is full"
	if !e.p.over() && !e.p.exitOnDiskError(why) {
		panic(why)
	}
}

func (e *diskEnv) Caller() fs.Caller {
	stack := takeCallers()
	c := e.callers[stack]
	if c == nil {
		c = &diskCaller{stack: stack}
		e.callers[stack] = c
	}
	return c
}

// diskCaller is a stack from which the disk has been changed.
type diskCaller struct {
	stack callers
	site  *history.Site
}

// Site returns the innermost call in the program or its libraries.
func (c *diskCaller) Site() *history.Site {
	if c.site != nil {
		return c.site
	}
	for _, f := range c.stack.frames() {
		if ofProgram(runtime.Frame{Function: f.function, File: f.file}) && !strings.HasPrefix(f.function, "golang.org/x/sys/") {
			site := f.site()
			c.site = &site
			break
		}
	}
	return c.site
}

// Refused explains the error once. The error itself has the path, which may differ between machines.
func (e *diskEnv) Refused() {
	if e.p.spec.Disk == nil {
		e.p.refused("change a device, or a file in /proc or /sys", withoutItRemedy)
		return
	}
	e.p.refused("change a file outside its simulated disk", "keep files under p.Dir(), which is "+e.p.Dir())
	if !e.refused.Swap(true) {
		e.p.explainf("refused to change a file outside the simulated disk%s; keep files under p.Dir(), which is %s", callSite(), e.p.Dir())
	}
}

// SyncedTemp warns once, because a server that keeps its data in /tmp by default would seem to lose it.
func (e *diskEnv) SyncedTemp() {
	if !e.syncedTemp.Swap(true) {
		e.p.explainf("a file in /tmp is synced%s, but a power loss empties /tmp; keep durable files under p.Dir()", callSite())
	}
}

// exitOnDiskError reports whether a crash of a server follows an injected disk error or damage. Failing fast is
// the right answer to one, so the server then exits and is restarted, and the caller waits for the run to end.
func (p *Process) exitOnDiskError(why string) bool {
	if p.spec.Supervisor == nil || p.files == nil || !p.files.Failed() {
		return false
	}
	p.explainf("the server ends after a disk error: %s", why)
	p.tell("Serve", record.Exited{})
	<-p.ctx.Done()
	return true
}

//go:build linux && (amd64 || arm64)

package trap

import (
	"maps"
	"slices"
	"syscall"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/callsites/processes"
	"github.com/zoobreak/zoobreak/sim/host/abi"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
	"github.com/zoobreak/zoobreak/sim/host/trap/tape"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/points"
)

// process is one process of a simulated host. All ids that a program sees are simulated.
type process struct {
	host           *host
	real           *tape.Process
	id             int
	group, session int
	parent         *process // nil for the first process, and for orphans
	args           []string
	becomes        []string // the command that it is to execute, if it runs child.Spawner
	wrapper        wrapper  // see executeCommand
	unlisted       []string // see hidesListing
	hasOurOptions  bool     // it is a JVM whose real arguments are not args
	started        int64    // on the monotonic clock
	executable     string   // its path
	command        string   // the name by which it was executed, as ps shows it
	auxv           []byte   // the auxiliary vector with which its program has started
	cwd            *fs.File // the working directory; nil: it is dir
	dir            string   // a special directory
	umask          int
	descriptors    map[int]descriptor
	usedBelow      int // all descriptors below it are open
	alarm          timer
	used, reaped   int64                  // processor time in nanoseconds: its own, and that of the children that it has waited for
	signals        int                    // counts the signals that were left pending
	dumpSignal     syscall.Signal         // was sent to have the stacks printed, and must not end the process
	vforker        *thread                // waits in vfork until this process executes a program or ends
	limits         map[int]syscall.Rlimit // those that have been set
	uncaught       history.ProcessFailure // the exception that has ended its main thread
	futures        futures
	sites          *processes.Process // see thread.reader
	monitor        dozingMonitor
	isUsersGo      bool           // its goroutines can be read for call sites
	points         *points.Finder // nil until its threads can be delayed
	jvm            *program.JVM   // nil unless it is one
	kinship
	stopState
	posixTimers

	ended bool
	exit  Exit
}

func (h *host) newID() int {
	h.lastID++
	return h.lastID
}

// newProcess returns the main thread of a process that has the attributes of another.
func (h *host) newProcess(like *process, real *tape.Thread) *thread {
	p := &process{
		host: h, real: real.Process, id: h.newID(), started: h.now(), group: like.group, session: like.session,
		args: like.args, executable: like.executable, command: like.command, cwd: like.cwd, dir: like.dir, umask: like.umask,
		jvm: like.jvm, limits: like.limits, unlisted: like.unlisted, hasOurOptions: like.hasOurOptions, descriptors: maps.Clone(like.descriptors),
		isUsersGo: like.isUsersGo, auxv: like.auxv,
	}
	for _, d := range p.descriptors {
		d.references++
	}
	p.alarm.expire = func(uint64) { p.signal(syscall.SIGALRM) }
	h.processes = append(h.processes, p)
	return p.newThread(real, p.id)
}

func (p *process) newThread(real *tape.Thread, id int) *thread {
	t := &thread{Thread: real, host: p.host, process: p, id: id, wait: done(0)}
	p.host.threads = append(p.host.threads, t)
	return t
}

func (p *process) threads() []*thread {
	return slices.DeleteFunc(slices.Clone(p.host.threads), func(t *thread) bool { return t.process != p })
}

// dropThreads forgets the threads of the process, except one.
func (p *process) dropThreads(except *thread) {
	p.host.threads = slices.DeleteFunc(p.host.threads, func(t *thread) bool {
		if t.process == p {
			t.flushLines()
		}
		return t.process == p && t != except
	})
}

func (t *thread) fork() result { return t.create(uint64(syscall.SIGCHLD)) }

func (t *thread) vfork() result {
	return t.create(syscall.CLONE_VM | syscall.CLONE_VFORK | uint64(syscall.SIGCHLD))
}
func (t *thread) clone() result { return t.create(t.Args[0]) }

// The flags of clone that are simulated. The others make namespaces, or real descriptors.
const (
	cloneSignal = 0xff
	cloneCommon = cloneSignal | syscall.CLONE_SETTLS | syscall.CLONE_PARENT_SETTID | syscall.CLONE_CHILD_SETTID | syscall.CLONE_CHILD_CLEARTID
	cloneThread = syscall.CLONE_VM | syscall.CLONE_FS | syscall.CLONE_FILES | syscall.CLONE_SIGHAND | syscall.CLONE_THREAD
	cloneVfork  = syscall.CLONE_VM | syscall.CLONE_VFORK
	cloneUnused = syscall.CLONE_SYSVSEM | syscall.CLONE_DETACHED
)

// maxThreads bounds the threads of a host whose run has no budget.
const maxThreads = 2000

// create starts a thread or a process.
func (t *thread) create(flags uint64) result {
	t.giveVariables()
	kind, parentWord, childWord := flags&^(cloneCommon|cloneUnused), t.Args[2], t.Args[abi.CloneChildID]
	switch {
	case t.parks():
		return t.block(wait{deadline: never})
	case kind != 0 && kind != cloneThread && kind != cloneVfork:
		return t.refuse("clone with namespaces, a pidfd or partly shared state", syscall.EINVAL)
	case len(t.host.threads) >= maxThreads && t.host.budget == nil:
		return t.refuse("more than 2,000 threads on one host", syscall.EAGAIN)
	}
	real, errno, err := t.Clone(flags)
	switch {
	case !t.host.survived(t, err):
		return gone
	case errno != 0:
		return t.refuse("a new thread or process, for which the real machine has no room", errno)
	}
	born := t.adopt(real, kind)
	if b := t.host.budget; b != nil && !b.CheckTasks() {
		t.host.over = true
		return gone
	}
	if flags&syscall.CLONE_PARENT_SETTID != 0 {
		storeOptional(t, parentWord, int32(born.id))
	}
	if flags&syscall.CLONE_CHILD_SETTID != 0 {
		store(born, childWord, int32(born.id))
	}
	if flags&syscall.CLONE_CHILD_CLEARTID != 0 {
		born.clearID, born.kernelClears = childWord, true
	}
	if kind == cloneVfork {
		born.process.vforker = t
		return t.block(wait{deadline: never})
	}
	return result(born.id)
}

func (t *thread) adopt(real *tape.Thread, kind uint64) (born *thread) {
	if kind == cloneThread {
		born = t.process.newThread(real, t.host.newID())
	} else {
		born = t.host.newProcess(t.process, real)
		born.process.parent, born.process.creator = t.process, t
		t.noteSpawn(born)
	}
	born.name, born.nice, born.identity = t.name, t.nice, t.identity
	return born
}

// leaveParent calls step, which reports whether the process has executed a program or ended. A parent in vfork then goes on.
func (p *process) leaveParent(step func(sharer *tape.Process) bool) {
	parent := p.vforker
	if parent == nil || parent.process.ended {
		step(nil)
		return
	}
	left := false
	err := parent.Vfork(func() bool {
		left = step(parent.Process)
		return left
	})
	if left {
		p.vforker, parent.wait = nil, done(result(p.id))
	}
	p.host.survived(parent, err)
}

// execute lets the real kernel make the call of execve.
func (t *thread) execute(args []string) result {
	p, h := t.process, t.host
	var errno syscall.Errno
	var err error
	p.leaveParent(func(sharer *tape.Process) bool {
		errno, err = t.Exec([16]byte(h.randomBytes(16)), sharer)
		return errno == 0 && err == nil
	})
	switch {
	case !h.survived(t, err):
		return gone
	case errno != 0:
		return fail(errno)
	}
	p.dropThreads(t)
	p.deleteTimers()
	p.args, t.id, t.clearID, t.name = args, p.id, 0, ""
	p.closeIf(func(_ int, d descriptor) bool { return d.closeOnExec })
	return again
}

func (t *thread) setTIDAddress() result {
	t.clearID, t.kernelClears = t.Args[0], false
	return result(t.id)
}

func (t *thread) exit() result {
	p := t.process
	others := slices.DeleteFunc(p.threads(), func(o *thread) bool { return o == t })
	if len(others) == 0 {
		p.terminate(Exit{Code: t.int(0) & 0xff})
		return gone
	}
	t.flushLines()
	t.noteEnd()
	t.abandonFutexes()
	t.host.threads = slices.DeleteFunc(t.host.threads, func(o *thread) bool { return o == t })
	if t.kernelClears {
		t.Exit(t.clearID, others[0].Thread)
	} else {
		t.Exit(0, nil)
	}
	if t.clearID != 0 {
		tape.Store(others[0].Thread, t.clearID, int32(0))
		p.wake(futexWait{address: t.clearID, bits: allBits}, 1)
	}
	t.leaveChildren(others[0])
	return gone
}

func (t *thread) exitGroup() result {
	t.process.end(Exit{Code: t.int(0) & 0xff}, t.ExitGroup)
	return gone
}

func (p *process) terminate(how Exit) { p.end(how, p.real.Kill) }

// end ends the process, whose real counterpart is gone when stop returns.
func (p *process) end(how Exit, stop func()) {
	h := p.host
	if p.ended || !h.alive() {
		return
	}
	p.ended, p.exit = true, how
	p.noteEnd(how)
	p.reportCoverage()
	for _, t := range p.threads() {
		t.endWait(h.guest.kernel.Now())
	}
	p.abandonFutexes()
	p.dropThreads(nil)
	p.leaveParent(func(*tape.Process) bool { stop(); return true })
	h.guest.closesAtExit = true
	p.closeIf(func(int, descriptor) bool { return true })
	p.releaseUnsent()
	h.guest.closesAtExit = false
	p.leaveTerminal()
	for _, s := range h.semaphores {
		s.Leave(p.id)
	}
	h.arm(&p.alarm, setting{}, nanos, 0)
	p.deleteTimers()
	p.orphanChildren()
	h.processes = slices.DeleteFunc(h.processes, func(o *process) bool { return o.ended && o.parent == nil })
	if h.changed(); p.parent != nil && h.alive() {
		p.parent.childChanged(p, how.change())
	}
	h.processEnded(p)
}

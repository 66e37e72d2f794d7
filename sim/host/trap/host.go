//go:build linux && (amd64 || arm64)

package trap

import (
	"cmp"
	"errors"
	"fmt"
	"net/netip"
	"path"
	"slices"
	"sync"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/clock/simclock"
	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/host/abi"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
	"github.com/zoobreak/zoobreak/sim/host/trap/budget"
	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
	"github.com/zoobreak/zoobreak/sim/host/trap/tape"
	"github.com/zoobreak/zoobreak/sim/internal/procfs"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/hotspot"
)

// host is one incarnation of a guest: the program and all processes that it starts.
type host struct {
	guest   *Guest
	rules   *engine.Rules
	table   []call           // the calls under those rules
	program *program.Program // with simulated paths
	about   procfs.Host
	key     rng.Key
	points  CrashPoints

	lateVariables *lateVariables // nil unless the first process lacks some

	sockets *socket.Stack
	files
	shared []*sharedSegment
	input  *pipe
	passed []*passedFile // in flight on unix sockets

	terminals  []*pseudoTerminal // whose masters are open, by number
	semaphores []*semaphoreSet

	clock   *simclock.Clock
	date    time.Time // what the wall clock shows at the start of the run
	uptime  int64     // the same for the monotonic clock
	page    *child.Clock
	mono    int64 // the host's monotonic clock, as last read
	started int64
	timers  []*timer

	group     *tape.Group
	budget    *budget.Budget // nil: it has no limits
	reported  int            // of the group's instructions that are not simulated
	first     *process
	init      *thread    // process 1 of a container whose program is not that, or nil
	processes []*process // running, or ended and not reaped
	threads   []*thread
	caller    *thread // whose call is being handled
	health    healthChecks
	scheduler
	changes uint64   // counts what may have ended a wait
	errands []func() // to do before the next thread runs

	lastID                         int
	futexWaits, randomWords, opens uint64
	inodes                         uint64
	spare                          []byte
	stubs                          *hotspot.Stubs // nil unless a process is read for its call sites

	dumpedJars map[string]syscall.Stat_t // by path; nil unless it dumps an archive

	boot *clientBoot // nil unless its fixed boot is that of a client

	booting         bool // it is in a fixed boot
	running, paused bool
	stopping        bool  // it has been sent SIGTERM
	hasAskedShell   bool  // at the end of the run, only the shell that is its process 1 has got that so far
	over            bool  // no thread runs any more
	exit            *Exit // how the program has ended by itself, once it has
}

// ErrReadOnlyCode is an error of Available that a setting of the machine causes.
var ErrReadOnlyCode = child.ErrReadOnlyCode

// Available says why programs cannot run as real processes here, or returns nil.
var Available = sync.OnceValue(func() error {
	t, err := child.Start(child.Command{Path: "/proc/self/exe", Dir: "/"}, child.Policy{Native: policyFor(&engine.Rules{}).Native})
	if err == nil {
		defer t.Process.Group().Close()
		err = t.CheckAccess()
	}
	if err != nil {
		return fmt.Errorf("programs cannot run as real processes here: %w", err)
	}
	return nil
})

// CheckHost tries the mechanisms that hardware, a hypervisor or a container can break. It takes a few seconds at most.
func CheckHost() (all []HostCheck) {
	for _, c := range child.CheckMechanisms() {
		all = append(all, HostCheck(c))
	}
	return all
}

// idsPerIncarnation keeps the process ids of incarnations apart, so that a stale pid file names no process. Those of a
// server with a fixed boot share theirs.
const idsPerIncarnation = 1000

// startHost starts the program. It runs from the next alarm on.
func startHost(g *Guest, p *program.Program) (*host, error) {
	c := &g.config
	h := &host{
		guest: g, program: underRules(p.Simulated(), &c.Rules), key: g.key(), points: c.Points, sockets: g.machine.Sockets, clock: g.clock,
		rules: &c.Rules, table: callsFor(&c.Rules), lastID: g.machine.Incarnation * idsPerIncarnation,
	}
	if g.step != nil {
		h.points = nil
	}
	h.boot = g.newClientBoot(p)
	h.booting = h.boot != nil || g.hasFixedBoot()
	if g.hasFixedBoot() {
		h.lastID = fixedIncarnation * idsPerIncarnation
	}
	h.lastID += c.Machine.Traits.PID
	address, _ := netip.ParseAddr(c.Machine.Host.Name())
	h.about = procfs.Host{Name: c.HostName, Addr: address, NameServer: socket.NameServer, Key: c.Machine.Key, Boots: g.machine.Incarnation - 1}
	if g.runsPrevious() && p.Container != nil {
		h.about.Name = cmp.Or(p.Container.HostName, c.HostName)
	}
	if !c.Rules.RealUserAndPaths {
		h.about.CPUInfo = abi.CPUInfo
	}
	launcher, first, err := h.startLauncher()
	if err != nil {
		return nil, err
	}
	h.page, h.input = h.group.Clock, &pipe{host: h, edge: 1, inode: h.newInode()}
	h.reseed()
	h.startClock()
	h.joinBudget()
	if p.IsDump {
		h.group.SetPatience(dumpPatience)
		h.dumpedJars = map[string]syscall.Stat_t{}
	}
	h.launch(launcher, first)
	h.changed()
	return h, nil
}

// reseed takes the guest's key, or that of its fixed boot, for all that is drawn from now on.
func (h *host) reseed() {
	h.key = h.guest.key()
	if h.booting {
		h.key = h.bootKey()
	}
	h.preempt = rng.Pick[uint64](h.key.Of("preemption"), 0, 64, 16, 4)
	h.calmUntil = 0
	h.page.Random = h.key.Of("rdrand").Uint64()
}

// startLauncher mounts the file systems, in which the program is found, and starts its real process.
func (h *host) startLauncher() (launcher *tape.Thread, first *process, err error) {
	h.mount()
	command, first, errno := h.firstCommand()
	if errno != 0 {
		err = fmt.Errorf("%s cannot be executed: %w", h.program.Path, errno)
	} else {
		command.Env = h.withPlaceholders(first.executable, h.withoutLeakSanitizer(command.Env))
		if h.boot != nil {
			command.Env = append(command.Env, h.boot.Env()...)
		}
		if c := &h.guest.config; h.booting {
			launcher, err = c.Tape.Restart(h.bootName(), command, h.policy())
		} else {
			launcher, err = c.Tape.Start(command, h.policy())
		}
	}
	if err != nil {
		h.unmount()
		return nil, nil, err
	}
	h.group = launcher.Process.Group()
	return launcher, first, nil
}

// launch makes the first process of the launcher, which is stopped in its call of execve.
func (h *host) launch(launcher *tape.Thread, first *process) {
	h.beginIDs()
	id, p := h.lastID+1, h.program
	first.group, first.session = id, id
	t := h.newProcess(first, launcher)
	h.first, t.identity = t.process, h.firstIdentity()
	h.first.becomes, h.first.wrapper = first.becomes, first.wrapper
	h.becomeInit()
	h.addInit(t)
	h.first.openStandardFiles()
	t.wait = wait{deadline: never, attempt: func() result {
		r := t.execute(first.args)
		if r == again {
			t.fixAuxiliaryVector(p.Path)
		} else if r != gone {
			h.over = true
			h.guest.cannotStart(fmt.Sprint(p.Path, " cannot be executed: ", syscall.Errno(-r)))
		}
		return r
	}}
}

func (h *host) alive() bool { return !h.over }
func (h *host) ended() bool { return h.over }

// processEnded ends the incarnation with its last process, or when the first one fails. A program that puts itself in
// the background goes on, unless it must finish: a test may leave a helper behind. A container always ends with its first process.
func (h *host) processEnded(p *process) {
	h.guest.script.exited(p.id, p.exit)
	h.guest.commands.exited(p.id, p.exit, h.guest.kernel.Now())
	if p.exit == (Exit{}) && p != h.first {
		h.guest.refusals.surviveIn(p.id)
	}
	if p == h.health.process {
		h.health.end(p.exit)
	}
	decides := p == h.first && (p.exit != Exit{} || h.guest.config.Finish || h.guest.step != nil) && !h.stopping
	if h.alive() && (decides || p == h.first && h.container() != nil || !slices.ContainsFunc(h.processes, func(o *process) bool { return !o.ended })) {
		h.over, h.exit = true, &p.exit
		if p.exit.Signal == syscall.SIGHUP && !h.rules.NoTerminals { // the program has left a child on a terminal, and has closed that
			h.exit = &h.first.exit
		}
	}
}

// abandon ends the run because of a thread that cannot be brought to its next call.
func (h *host) abandon(t *thread, err error) {
	h.over = true
	switch {
	case errors.Is(err, child.ErrCalledOff): // the budget has said why
	case errors.Is(err, child.ErrSpinning):
		t.abortSpinning(err)
	case errors.Is(err, child.ErrBlocked):
		h.guest.abort("is blocked in the real kernel, in "+t.describe(), "check that the real files that it uses can be read")
	case errors.Is(err, child.ErrWrongForecast):
		h.guest.config.Forecasts.Wrong = true
		h.guest.abort("cannot run: "+err.Error(), "repeat the run without forecasts")
	default:
		h.guest.abort("cannot run: "+err.Error(), "check that the command runs on this machine")
	}
}

// close kills the real processes, and frees what the incarnation holds. The world sees to its connections.
func (h *host) close() {
	if h.group == nil {
		return
	}
	h.over = true
	h.endWaits(h.guest.kernel.Now())
	for _, p := range h.processes {
		p.reportCoverage()
	}
	h.cancelHealthCheck()
	page := *h.page // the file systems read the clock once more
	h.page = &page
	h.leaveBudget()
	h.group.Close()
	h.group = nil
	h.unmount()
	h.dropSharedSegments(func(*sharedSegment) bool { return true })
}

func (h *host) pause() { h.paused = true }

// resume returns how many threads could have run during the pause.
func (h *host) resume() (late int) {
	if h.paused = false; !h.alive() {
		return 0
	}
	h.readClock()
	for _, t := range h.threads {
		if !t.busy.found { // the pause must not count as busy
			t.busy = busyState{}
		}
		if t.mayGoOn() {
			late++
		}
	}
	h.changed()
	return late
}

// later has something done in the host's next turn, since it may end the incarnation.
func (h *host) later(errand func()) {
	h.errands = append(h.errands, errand)
	h.changed()
}

// terminate signals all processes, as an init system does: a shell that wraps the program would not pass it on.
func (h *host) terminate() {
	h.later(func() {
		h.stopping = true
		h.findBusyThreads()
		if h.stopContainer() {
			return
		}
		for _, p := range slices.Clone(h.processes) {
			p.queue(h.sentBy(1, p.stopSignal(), child.FromKill))
			if p.stopped {
				p.signal(syscall.SIGCONT)
			}
		}
	})
}

// shells are the programs that wrap another, and would die of its signals.
var shells = []string{"sh", "dash", "bash", "ash", "zsh"}

// signalMain sends a signal to the oldest process that is no shell. A program that is a script gets it itself.
func (h *host) signalMain(s syscall.Signal) {
	h.later(func() {
		running := slices.DeleteFunc(slices.Clone(h.processes), func(p *process) bool { return p.ended })
		main := slices.IndexFunc(running, func(p *process) bool { return !slices.Contains(shells, path.Base(p.executable)) })
		if len(running) > 0 {
			running[max(main, 0)].queue(h.sentBy(1, s, child.FromKill))
		}
	})
}

// answer adds a line to standard input.
func (h *host) answer(line string) {
	h.input.data = append(append(h.input.data, line...), '\n')
	h.input.changed()
}

func (h *host) diskWritten() bool { return h.disk != nil && h.disk.Written() }
func (h *host) diskFailed() bool  { return h.disk != nil && h.disk.Failed() }

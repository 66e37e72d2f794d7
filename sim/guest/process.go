package guest

import (
	"cmp"
	"context"
	"fmt"
	"runtime/debug"
	"slices"
	"sync/atomic"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/net/simnet"
	"github.com/zoobreak/zoobreak/sim/host/delays"
	"github.com/zoobreak/zoobreak/sim/host/guestfs"
	"github.com/zoobreak/zoobreak/sim/host/machine"
	"github.com/zoobreak/zoobreak/sim/host/machine/cpu"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

// Spec says what kind of process to make.
type Spec struct {
	Index    int    // 1.., the client's number in the history
	Name     string // for people
	Host     *simnet.Host
	Log      *history.Log
	Servers  []string // "10.0.0.1:2181"
	Clients  []string // the hosts of all clients, in order; nil: those of the guests
	Resource net.Addr // where the counters are; empty if the world has none
	Seed     rng.Key

	Disk   *fs.Disk    // nil: see OwnFiles
	Points CrashPoints // nil: no fault waits for one
	// SyncPointsFrom is the instant before which Points awaits no synchronization point. Those are too frequent to ask at each.
	SyncPointsFrom clock.Instant
	DNS            *DNS // nil: no fault changes names or addresses

	Elected func()      // if set, the driver calls it when the program declares that it leads
	Reset   func() bool // if set, it reports whether a reset arrives together with the bytes that a tap has just seen

	Machine    int                 // numbers the clocks, from 1; 0: Index
	Role       string              // empty: the world has no roles
	Instance   int                 // of the role, from 1
	Roles      map[string][]string // the hosts of each role
	Supervisor Supervisor          // nil: it is not a server
	Decode     Decoder             // nil: connections to port 2181 are decoded as ZooKeeper's protocol

	CPU    *cpu.Core    // nil: no fault slows the program
	Delays *delays.Host // nil: no fault delays its goroutines
	Rules  ProgramRules
	// OwnFiles gives a program without a Disk private files, where the runtime allows that. Otherwise it uses the real ones.
	OwnFiles bool
	// Exits, if set, is called by the driver when a client has called os.Exit, and must kill it. Otherwise that ends the simulator.
	Exits func(Exit)

	// ServerNames, if set, are given to the program in place of Servers.
	ServerNames []string
}

// ProgramRules are those engine rules that the project's own programs follow.
type ProgramRules struct{ EtcdSnapshotsUnsynced bool }

// RulesOf returns the engine rules of a process. It is no method, so that users do not see it among theirs.
func RulesOf(p *Process) ProgramRules { return p.spec.Rules }

// Process is one simulated process on a host of its own, as the program under test sees it. Any goroutine of the
// program may call its methods. Most programs need only a few:
//
//   - lifetime: Running, Context
//   - network and disk: Servers, Dial, DialContext, Listen, Dir
//   - a lock: Acquired, Released, and Counter for what the lock protects
//   - watchers and elections: View, ViewChildren, Registered, Leading, NotLeading
//   - operations for custom checkers: Invoke
//   - logging: Printf, Logger
type Process struct {
	// own is set in a client that is a real process. It then has neither b nor machine.
	own *ownProcess

	b            *Bubble
	spec         Spec
	machine      *machine.Machine // its Sockets are guarded by stacks, its Disk by files, and its Record is the driver's
	stopAt       atomic.Int64     // Running is false from this instant on
	ctx          context.Context
	cancel       func()      // ends ctx
	ended        atomic.Bool // the program has returned
	dead         atomic.Bool // it was killed
	revived      atomic.Bool // see ReviveKilled
	openedSocket atomic.Bool
	hasAddresses atomic.Bool // it has called Servers, in tier A
	began        bool
	main         atomic.Int64 // the goroutine that runs the program
	lent         lentSockets
	files        *guestfs.Session // nil: it uses the real files
	syncs        syncs
	said         atomic.Pointer[record.Printed] // its last line, in the order of the program and not of the history

	transport atomic.Value // its copy of http.DefaultTransport, once it has used that

	// The rest belongs to the driver.
	held   []heldGoroutine
	clock  *Clock
	number int // of the process in the bubble

	outgoing []outgoing
	breaks   []clock.Instant // see Exit
	//lint:ignore U1000 only the deterministic runtime can end one guest
	hasExited bool
}

// NewProcess makes a process and gives it to its host. For the driver.
func (b *Bubble) NewProcess(spec Spec) Incarnation {
	if b.k == nil {
		panic("guest: a process needs a kernel: call Use before NewProcess")
	}
	c := &Clock{machine: cmp.Or(spec.Machine, spec.Index)}
	b.clocks = append(b.clocks, c)
	echo := func(line string) {
		if b.echo != nil {
			b.echo(spec.Name, line)
		}
	}
	return b.newLife(spec, c, machine.Boot(machine.Config{
		Kernel: b.k, Host: spec.Host, Key: spec.Seed, Disk: spec.Disk, Sockets: b.socketConfig(spec),
		Record: record.Config{Log: spec.Log, Client: spec.Index, Name: spec.Name, Resource: spec.Resource,
			Lines: b.lines, Echo: echo, Elected: spec.Elected, Supervisor: spec.Supervisor},
	}))
}

// newLife returns the front end of an incarnation.
func (b *Bubble) newLife(spec Spec, c *Clock, m *machine.Machine) Incarnation {
	p := &Process{b: b, spec: spec, machine: m, clock: c, number: len(b.processes) + 1}
	p.stopAt.Store(int64(clock.Never))
	p.ctx, p.cancel = context.WithCancel(context.Background())
	b.processes = append(b.processes, p)
	spec.Host.Run(owner{p})
	spec.Host.Attach(owner{p})
	p.mount()
	return Incarnation{p}
}

// Start runs the program as a goroutine of the bubble, from the current instant.
func (p Incarnation) Start(program func(*Process)) {
	if p.began {
		panic("guest: the program of " + p.spec.Name + " is started twice")
	}
	p.began, p.b.woken = true, true
	p.machine.Record.Start()
	go func() {
		defer p.ended.Store(true) // after runtime.Goexit too
		defer p.b.inbox.offer(p.Process, 0, recorded{record.Returned{}})
		defer p.caught()
		p.main.Store(int64(thisGoroutine().id))
		p.enter()
		program(p.Process)
	}()
}

func (p *Process) caught() {
	if v := recover(); v != nil && !p.dead.Load() && !p.exitOnDiskError(fmt.Sprint(v)) {
		p.b.inbox.fail(&PanicError{p.spec.Name, fmt.Sprintf("%v\n%s", v, debug.Stack())})
	}
}

// StopAt makes Running false from the given instant on.
func (p Incarnation) StopAt(t clock.Instant) {
	p.stopAt.Store(int64(t))
	if left := t.Sub(p.b.now()); left > 0 {
		time.AfterFunc(left, p.cancel)
	} else {
		p.cancel()
	}
}

// Stop makes Running false now.
func (p *Process) Stop() {
	if p.own != nil {
		p.cancel()
		return
	}
	Incarnation{p}.StopAt(0)
}

// Running reports whether the program should go on. Once it is false, the program must return soon.
func (p *Process) Running() bool {
	if p.own != nil {
		return p.ctx.Err() == nil
	}
	return int64(p.b.now()) < p.stopAt.Load()
}

// Context returns a context that ends when Running becomes false.
func (p *Process) Context() context.Context { return p.ctx }

// Elapsed returns the virtual time since the run began. Plans and reports count in this time, and clock faults do not
// change it.
func (p *Process) Elapsed() time.Duration {
	if p.own != nil {
		return p.own.link.Elapsed()
	}
	return time.Duration(p.b.now())
}

// Name returns the name of the process in reports.
func (p *Process) Name() string { return p.spec.Name }

// Servers returns the addresses that the servers have now. Only the fault move changes them. With the knob host_names,
// in tier B, they have names in place of IP addresses.
func (p *Process) Servers() []string {
	if p.own != nil {
		return slices.Clone(p.own.Servers)
	}
	if !Exact { // in tier B, this store could change the schedule
		p.hasAddresses.Store(true)
	}
	if names := p.spec.ServerNames; names != nil && Exact { // in tier A, package net would ask a real name server
		return append([]string(nil), names...)
	}
	all := append([]string(nil), p.spec.Servers...)
	for i, a := range all {
		if host, port, err := net.Addr(a).Split(); err == nil {
			all[i] = string(net.MakeAddr(p.spec.DNS.addressOf(host), port))
		}
	}
	return all
}

// Seed returns a key from which the program can derive random values, such as p.Seed().Uint64(). It differs between
// processes and incarnations, and is the same in a replay.
func (p *Process) Seed() rng.Key {
	if p.own != nil {
		return p.own.Seed
	}
	return p.machine.Key
}

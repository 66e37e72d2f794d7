package sim

import (
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/clock/kernel"
	"github.com/zoobreak/zoobreak/disk"
	"github.com/zoobreak/zoobreak/disk/simdisk"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/net/simnet"
	"github.com/zoobreak/zoobreak/sim/fault"
	guestcpu "github.com/zoobreak/zoobreak/sim/host/machine/cpu"
	"github.com/zoobreak/zoobreak/sim/host/supervisor"
)

// Server is how a service, or a client of our own, enters the world: one inbox, one event
// at a time, never two at once, never from inside a call that it made itself.
type Server interface {
	NetEvent(now clock.Now, ev net.Event)
	DiskDone(now clock.Now, d disk.Done)
	Wake(now clock.Now)
}

// Staged is a Server of which single stages can be stalled.
type Staged interface {
	StallStage(now clock.Now, stage string, on bool) error
	// HeldBack counts the work that stages had to do when they went on after a stall.
	HeldBack() int
}

// Stopper is a Server that holds more than memory, such as coroutines. It is told when its
// life is over, and nothing that it does then reaches anybody.
type Stopper interface {
	Stop()
}

// Timebase is what a program of coroutines (sim/proc) needs of its machine: with it the
// program's sleeps and deadlines are measured by the machine's clock, and its tasks go on
// as events of the process, which can be paused, slow, or over.
type Timebase interface {
	Now() clock.Now
	// When returns the instant of virtual time at which the monotonic clock will show at
	// least mono, if nothing changes.
	When(mono clock.Instant) clock.Instant
	// OnChange has f called, for the rest of this life, when that changes.
	OnChange(f func())
	// Post has something done as an event of the process.
	Post(f func())
}

// Env is the machine that a Server is given at each start. What it did in an earlier life
// is on the disk, nowhere else.
type Env struct {
	Net      net.Network
	Disk     disk.Disk
	Alarm    clock.Alarm
	Time     Timebase
	Evidence func(history.Fact)
	Leads    func(term uint64) // the server has become the leader, so that faults can aim at it
	Halted   func(why string)  // the process ends itself
}

// Boot starts a process.
type Boot func(env Env, now clock.Now) (Server, error)

// Config is the shape of a world.
type Config struct {
	Noise []kernel.Noise // latencies, crash images: everything that no plan names; nil: the same in each world
	Link  simnet.Latency
	TCP   simnet.TCP
	Disk  simdisk.Config
	// Observers is how many servers, the last ones, have no vote.
	Observers int
	// Spares is how many of those before them are no members to begin with.
	Spares int
	Mixed  int // percent of writes to the network that arrive cut or joined
	// Survives is the damage to synced data that is inside the budget.
	Survives fault.Tolerance
	// Beyond lifts the budget: what is synced may be damaged as the plan says.
	Beyond bool
	// Session is the timeout around which scaled faults were drawn, and Duration the time in which faults begin.
	Session, Duration time.Duration
	// DiskImage selects among the states that each power loss can leave. It changes nothing before the first.
	DiskImage int
	// Roles, if set, divide all servers and clients.
	Roles []Role
}

// The latencies of a healthy world: a network within one site, and disks without a
// battery-backed cache.
var (
	LocalLink   = simnet.Latency{Min: 200 * time.Microsecond, Max: 2 * time.Millisecond}
	OrdinaryHDD = simdisk.Latency{Min: 500 * time.Microsecond, Max: 6 * time.Millisecond}
)

// World is one simulated world. It is used by one goroutine.
type World struct {
	Kernel *kernel.Kernel
	Net    *simnet.Net
	Log    *history.Log
	DNS    DNS // nil: no fault changes names or addresses
	// Expirer, if set, expires sessions in place of the leader, which is a guest.
	Expirer Expirer
	// AddSuccessor makes the next instance for the place of a process of the plan. Only a surge calls it.
	AddSuccessor func(origin int, runsPrevious bool) Successor

	lastBlocked []direction               // by the latest partition
	partial     []recorded.PartialMessage // cut short by the fault that is being imposed

	cfg         Config
	servers     []*Process // the built-in ones
	serverHosts []*Machine // of all servers, built-in or guest
	clients     []*Machine
	others      []*Machine
	ledger      fault.Ledger
	waiting     waiting
	tally       map[tallied]int      // nil unless crash points are counted
	triggers    *triggerCounts       // nil unless triggers are counted
	budget      *fault.Budget        // nil where nothing can be refused
	spent       []int                // servers whose disk was ever damaged
	damaged     map[int]bool         // servers whose disk a fault has damaged
	choices     *kernel.Stream       // what clauses leave open
	active      map[int]func()       // lifts, by index of the clause
	imposed     map[int]fault.Clause // the active clauses, with their real lengths
	scaledEnd   clock.Instant
	armedAt     clock.Instant
	actions     map[fault.Kind]Action
	activeParts []func() // end the parts of stops; nil where that has happened
	steps       []func() // of custom faults, in the order in which they were asked for
	actor       kernel.Actor
	leader      int  // the server that last became leader
	healed      bool // no fault begins any more

	supervisor *supervisor.Driver // nil without guest servers
	beside     ensembleBeside

	deploy      deploy
	restartable map[int]Restartable // by the number in the history

	// LongestSession raises the longest timeout that faults follow, for servers that are set to grant more.
	LongestSession time.Duration
}

// Machine is a host of the world, with or without a Process of ours on it.
type Machine struct {
	Host *simnet.Host
	// Hold, if set, is told when nothing can get from or to the machine: guests' marked
	// calls wait with their bytes.
	Hold func(on bool)

	serverID    int            // 0: not a server's
	guestServer *GuestServer   // nil unless the machine is one's
	guestDisk   *guestDisk     // nil unless a guest has a disk here
	guestCPU    *guestcpu.Core // nil unless a guest can be slowed here
	process     *Process       // the built-in process; nil on the machine of a guest
	tenant      tenant         // that process, or a guest; nil if only the network reaches who is there
	clocks      Clocks         // of the tenant
	dark        bool           // the machine has no power
}

// New returns a world without machines.
func New(cfg Config) *World {
	w := &World{Kernel: kernel.New(), Log: &history.Log{}, cfg: cfg, active: map[int]func(){}, imposed: map[int]fault.Clause{}, damaged: map[int]bool{}}
	w.Log.Clock = w.Kernel.Now
	if cfg.Noise != nil {
		w.Kernel.Shake(cfg.Noise...)
	}
	w.Net = simnet.New(w.Kernel, cfg.Link)
	w.Net.Tune(cfg.TCP)
	w.Net.Mix(uint64(cfg.Mixed))
	w.choices = w.Kernel.Stream("faults")
	w.actor = w.Kernel.Register("world", w)
	return w
}

// ServerHost returns the host name of a server, ClientHost that of a client. They are IP
// literals: client libraries resolve names, and must not leave the world to do so.
func ServerHost(i int) string { return fmt.Sprintf("10.0.0.%d", i) }

// ClientHost returns the host name of a client.
func ClientHost(i int) string { return fmt.Sprintf("10.0.1.%d", i) }

// AddServer adds the next server, on a machine of its own with a disk. It is not running.
func (w *World) AddServer(boot Boot) *Process {
	i := len(w.serverHosts) + 1
	p := w.newProcess(ServerHost(i), i, boot)
	p.serverID = i
	w.servers, w.serverHosts = append(w.servers, p), append(w.serverHosts, &p.Machine)
	return p
}

// AddClient adds the next client machine, for a guest.
func (w *World) AddClient() *Machine {
	m := &Machine{Host: w.Net.AddHost(ClientHost(len(w.clients) + 1))}
	w.clients = append(w.clients, m)
	return m
}

// AddClientProcess adds the next client machine with a process of our own on it.
func (w *World) AddClientProcess(boot Boot) *Process {
	p := w.newProcess(ClientHost(len(w.clients)+1), 0, boot)
	p.client = len(w.clients) + 1
	w.clients = append(w.clients, &p.Machine)
	return p
}

// AddProcess adds a process that no fault of a plan selects, such as a resource outside
// the service.
func (w *World) AddProcess(host string, boot Boot) *Process {
	p := w.newProcess(host, 0, boot)
	w.others = append(w.others, &p.Machine)
	return p
}

// AddMachine adds a machine, for a guest, that no fault of a plan selects.
func (w *World) AddMachine(host string) *Machine {
	m := &Machine{Host: w.Net.AddHost(host)}
	w.others = append(w.others, m)
	return m
}

// Servers returns the built-in servers, in order.
func (w *World) Servers() []*Process { return w.servers }

func (w *World) serverMachines() []*Machine { return slices.Clone(w.serverHosts) }

// machines returns all machines in a fixed order.
func (w *World) machines() []*Machine {
	return append(append(w.serverMachines(), w.clients...), w.others...)
}

// fact records what a server did, and watches for new leaders.
func (w *World) fact(server int, f history.Fact) {
	f.At, f.Server = w.Kernel.Now(), server
	f.Upgrade() // a custom service may report only a note
	if f.Kind == history.Established && w.mayLead(server) {
		w.leader = server
	}
	w.Log.Fact(f)
	if w.budget != nil && server > 0 {
		w.budget.See(server, f)
	}
	if w.waiting.on != nil && server > 0 && !w.actsAsClient(server) {
		w.reported(server, f)
	}
}

// Leader returns the server that last became leader, or 0.
func (w *World) Leader() int { return w.leader }

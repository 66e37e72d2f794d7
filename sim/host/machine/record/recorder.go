package record

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/clock/kernel"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/sim/resource"
)

// Config describes the process whose history a Recorder writes.
type Config struct {
	Kernel *kernel.Kernel
	Log    *history.Log
	// Client is the process's number in the history: from 1 for a client, 0 for the probe, and
	// history.ServerAsClient for a server.
	Client int
	Name   string

	Network  net.Network // the process's host
	Resource net.Addr    // empty if the world has no outside resource

	Lines      int               // how many of the latest lines of output the history keeps; 0 means 2000
	Echo       func(line string) // if set, it receives every line of output
	Elected    func()            // if set, it is called when the process declares Leading
	Supervisor Supervisor        // nil unless the process is a server
	// UsesZooKeeper makes a server record its declarations and its dials of ZooKeeper, as a client does.
	UsesZooKeeper bool
}

// Request is something that a process says or asks for. It is one of:
//
//   - output: Output
//   - declarations: View, ViewMissing, ViewChildren, Registered, Leading, NotLeading, Retract, Flow, *Lease, LeaseGranted
//   - statements about properties: Eventually, Within, Happened, *Attempt, AttemptEnded, AttemptLeft
//   - its own operations: *Call, Return
//   - from a server: Leads, Follows, Applied, Exited, NodeChanged, NodeDeleted, ServiceFact
//   - from the front end: Dialed, Returned, Fact
//   - steps of a lock and accesses to the resource, which can take time: *Task, Cancel
type Request interface{ apply(*Recorder) }

// Recorder writes the history of one incarnation of a process.
type Recorder struct {
	cfg         Config
	incarnation int
	killed      bool
	closed      bool // the run is over

	output     output
	storms     storms
	declared   map[string]history.Fact // the latest declaration about each path
	conditions map[string]bool         // the latest Eventually of each name
	succeeding map[string]bool         // whether the latest Attempt of each name has succeeded
	lock       lock
	tasks      tasks
	assigned   assigned
	client     client
}

// New returns the recorder of a process's first incarnation.
func New(c Config) *Recorder { return newIncarnation(c, 1) }

func newIncarnation(c Config, n int) *Recorder {
	c.Lines = cmp.Or(c.Lines, defaultLines)
	r := &Recorder{cfg: c, incarnation: n, declared: map[string]history.Fact{}, conditions: map[string]bool{}, succeeding: map[string]bool{}}
	r.lock = lock{r: r, name: defaultLock, held: heldLocks{claims: map[string]*claim{}}}
	name := "process " + c.Name // an actor's name is part of the digest
	if n > 1 {
		name = fmt.Sprintf("%s, life %d", name, n)
	}
	r.client = client{r: r, caller: resource.NewCaller(c.Network, c.Resource), queried: map[string]queried{}}
	r.client.actor = c.Kernel.Register(name, &r.client)
	return r
}

// Next returns the recorder of the incarnation that follows a killed one. It inherits the holds,
// the name of the lock and the request ids, so that the resource takes no new request for a retry.
func (r *Recorder) Next() *Recorder {
	next := newIncarnation(r.cfg, r.incarnation+1)
	next.tasks.holds, next.lock.name, next.client.lastID = r.tasks.holds, r.lock.name, r.client.lastID
	next.assigned = slices.Clone(r.assigned) // calls of unknown outcome keep their numbers
	return next
}

// Start notes that the program begins now. An acquisition without Acquiring counts from here.
func (r *Recorder) Start() {
	r.lock.idle()
	r.lock.held.started = r.lock.idleSince.seq
}

// Do carries out a request. It never waits.
func (r *Recorder) Do(q Request) { q.apply(r) }

// Kill ends the incarnation. What the program was doing stays pending in the history, and its
// tasks complete only at Close.
func (r *Recorder) Kill() {
	r.killed = true
	r.lock.release = nil
	r.lock.flush()
}

// Killed reports whether Kill was called.
func (r *Recorder) Killed() bool { return r.killed }

// Close ends the run: it records an acquisition that is still pending and completes every task.
// Later requests record nothing, and later tasks complete at once.
func (r *Recorder) Close() {
	r.closed = true
	r.lock.flush()
	if r.tasks.running != nil {
		r.tasks.finish()
	}
	r.proceed()
}

// IsClient reports whether the process is neither a server nor the probe.
func (r *Recorder) IsClient() bool { return r.cfg.Client > 0 }

// live reports whether the process can still act on the world.
func (r *Recorder) live() bool { return !r.closed && !r.killed }

// Fact records any fact about the process. The recorder sets At and Client.
type Fact history.Fact

func (f Fact) apply(r *Recorder) {
	if r.live() {
		f.At, f.Client = r.cfg.Kernel.Now(), r.cfg.Client
		r.cfg.Log.Fact(history.Fact(f))
	}
}

// clientFact records a fact that checkers use only for clients.
func (r *Recorder) clientFact(f history.Fact) {
	if r.IsClient() {
		Fact(f).apply(r)
	}
}

// Returned says that the program has ended by itself.
type Returned struct{}

func (Returned) apply(r *Recorder) { r.clientFact(history.Fact{Kind: history.Returned}) }

// TearingDown says that a test which was told to stop begins its teardown.
type TearingDown struct{ Interrupted bool }

func (t TearingDown) apply(r *Recorder) {
	kind := factkind.TestTearsDown
	if t.Interrupted {
		kind = factkind.TestInterrupted
	}
	r.clientFact(history.Fact{Kind: kind})
}

// Dialed says how an attempt to connect ended.
type Dialed struct {
	To      net.Addr
	Error   string // empty if it succeeded
	Library string // the package that dialed, if known
}

func (d Dialed) apply(r *Recorder) {
	detail := &history.Guest{Address: string(d.To), Error: d.Error, Library: d.Library, ZooKeeper: IsZooKeeper(d.To)}
	if r.IsClient() || r.cfg.UsesZooKeeper && detail.ZooKeeper {
		Fact{Kind: history.Dialed, Guest: detail}.apply(r)
	}
}

package realrun

import (
	"context"
	"fmt"
	"net"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim"
)

const (
	// tick is the longest that the kernel sleeps, and the most that it makes up for when it is late.
	tick = 50 * time.Millisecond
	// longestStall is less than a client with the shortest usual session waits for the answer to a ping.
	longestStall = time.Second
	// firstWaits is how long the first client that connects waits for the others. Its handshake would time out soon after.
	firstWaits = time.Second
	// longestStart is how long a program may take to connect, before it is taken for one that never does.
	longestStart = 30 * time.Second

	anyPort = "127.0.0.1:0"
)

// run is the real side of one run. It implements kernel.Driver and runner.RealTime.
type run struct {
	ctx    context.Context // ends with the run, and with it each port and connection
	cancel context.CancelFunc
	world  *sim.World
	posted chan func()
	next   func() // taken from posted by AdvanceTo

	now       clock.Instant // what the world's clock should show
	looked    time.Time     // when that was set
	firstDial time.Time
	ending    bool // a client has ended, and not of a fault
	began     bool // the wait for the clients' first connections is over

	reaper    *reaper
	servers   map[int][]string // by client
	processes []*process       // that are running
	buffer    []byte           // for any read on the kernel's goroutine; no pipe holds more
	printed   int              // bytes of output
	apache    *standalone      // may be nil
	debugger  *debugger        // may be nil

	// disturbance describes the first delay that was long enough to be a fault, and was not in the plan.
	disturbance string
	err         error
}

func newRun(ctx context.Context) *run {
	r := &run{posted: make(chan func(), 256), servers: map[int][]string{}, buffer: make([]byte, 1<<20)}
	r.ctx, r.cancel = context.WithCancel(ctx)
	return r
}

func (r *run) open(x *Replay) (err error) {
	r.reaper, err = newReaper()
	if err != nil {
		return err
	}
	for client := 1; client <= x.Plan.Clients; client++ {
		for server := 1; server <= x.Plan.Servers; server++ {
			address, err := r.listen(anyPort, func(c net.Conn) { r.accepted(client, server, c) })
			if err != nil {
				return err
			}
			r.servers[client] = append(r.servers[client], address)
		}
	}
	if x.Debug.Client > 0 {
		r.debugger = &debugger{run: r, Debug: x.Debug, say: x.Say}
	}
	if x.Apache {
		r.apache, err = startApache(r, x)
	}
	return err
}

func (r *run) close() {
	r.cancel()
	if r.reaper != nil {
		r.reaper.close()
	}
}

func (r *run) accepted(client, server int, c net.Conn) {
	i := slices.IndexFunc(r.processes, func(p *process) bool { return p.Client == client })
	if i < 0 {
		c.Close()
		return
	}
	if r.firstDial.IsZero() {
		r.firstDial = time.Now()
	}
	p := r.processes[i]
	p.dialed, p.bridges = true, append(p.bridges, newBridge(p, server, c))
}

// post has the kernel's goroutine call f, unless the run ends first.
func (r *run) post(f func()) {
	select {
	case r.posted <- f:
	case <-r.ctx.Done():
	}
}

func (r *run) fail(err error) {
	if r.err == nil {
		r.err = err
	}
	r.world.Kernel.Stop()
}

func (r *run) disturb(format string, args ...any) {
	if r.disturbance == "" && r.debugger == nil {
		r.disturbance = fmt.Sprintf(format, args...)
	}
}

func (r *run) Drive(w *sim.World) {
	r.world, r.looked = w, time.Now()
	w.Kernel.Use(r)
	if r.apache != nil {
		w.Expirer = r.apache
	}
}

func (r *run) Servers(client int) []string { return r.servers[client] }

func (r *run) Starting() bool {
	return slices.ContainsFunc(r.processes, func(p *process) bool { return !p.dialed && time.Since(p.started) < longestStart })
}

// Settle reads all output before it passes on any bytes. So a declaration is always recorded before the requests that
// follow it, and before all that those cause in other processes.
func (r *run) Settle() {
	if err := r.ctx.Err(); err != nil {
		r.fail(err)
		return
	}
	if r.world.Kernel.Next() <= r.world.Kernel.Now() { // a fault that has just been triggered comes first
		return
	}
	for _, p := range r.processes {
		p.readOutput()
	}
	if f := r.next; f != nil {
		r.next = nil
		f()
	}
	for _, p := range r.processes {
		p.settle()
	}
	if r.apache != nil {
		r.apache.settle()
	}
}

// AdvanceTo sleeps until t, or until something is posted.
func (r *run) AdvanceTo(t clock.Instant) clock.Instant {
	if r.ending && len(r.processes) == 0 && r.apache == nil { // nothing is left that has a real clock
		r.now = max(r.now, t)
	}
	wait := tick
	if r.readClock(t); !r.standsStill() {
		wait = min(tick, t.Sub(r.now))
	}
	if r.next == nil {
		select {
		case r.next = <-r.posted:
		case <-time.After(wait):
		}
	}
	r.readClock(t)
	return min(t, r.now)
}

// readClock skips the time for which this process was late. Sessions would otherwise expire with their pings unread.
func (r *run) readClock(due clock.Instant) {
	passed := time.Since(r.looked)
	r.looked = r.looked.Add(passed)
	if passed > longestStall && !r.firstDial.IsZero() && len(r.processes) > 0 {
		r.disturb("zoobreak left the clients without answers for %v", passed.Round(tick))
	}
	if !r.standsStill() {
		r.now = max(r.now, min(r.now.Add(passed), due.Add(tick)))
	}
}

// standsStill reports whether the world's clock waits: for the clients' first connections, or for a debugger.
func (r *run) standsStill() bool {
	if r.debugger.holds() {
		return true
	}
	if r.began || len(r.processes) == 0 {
		return false
	}
	r.began = !r.Starting() || !r.firstDial.IsZero() && time.Since(r.firstDial) > firstWaits
	return !r.began
}

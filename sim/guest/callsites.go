package guest

import (
	"cmp"
	"net/netip"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/net/capture"
	"github.com/zoobreak/zoobreak/sim/callsites/goroutines"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

const (
	// A goroutine that a timer wakes tells nobody, so idle clients are looked at too, after pauses that grow.
	shortestPause, longestPause = 100 * time.Millisecond, 2 * time.Second
	// maxLateTransfers ends the tracking of a client that stays busy for long after the faults, while the run waits for another.
	maxLateTransfers = 3000
	// These bound the cost of a run, in bytes of stacks. After the first, a reply alone causes no look, so a sleep may be
	// dated up to shortestPause late. After the second, requests get no call sites.
	preciseDumps, maxDumped = 16 << 20, 256 << 20
)

// callSites feeds a goroutines.Tracker. It adds no preemption point and no event, so the run stays the same. Only
// transfers is used outside the driver.
type callSites struct {
	tracker   *goroutines.Tracker // nil until there is a process
	transfers []transfer          // guarded by stacks

	stale  bool // a client may have run since the last look
	looked clock.Instant
	pause  time.Duration    // until the next look, unless a client acts
	late   map[*Process]int // transfers after the faults
	dumped int
	buffer []byte

	parsed      map[string]dumpedGoroutine   // by its text in the last dump
	printed     map[string]*goroutines.Stack // by appendCalls
	owners      map[int]*Process             // by the id of a goroutine, also of one that has ended
	taken       map[deepCallers]*goroutines.Stack
	connections map[*Conn]*goroutines.Connection
}

// deepCallers has room for the user's frames above those of a library.
type deepCallers [64]uintptr

// transfer is one read or write on a connection that a program has dialed.
type transfer struct {
	conn   *Conn
	at     clock.Instant
	data   []byte
	writer *deepCallers // nil for a read
}

func newCallSites() *callSites {
	return &callSites{
		buffer: make([]byte, 1<<16), owners: map[int]*Process{}, late: map[*Process]int{},
		parsed: map[string]dumpedGoroutine{}, printed: map[string]*goroutines.Stack{},
		taken: map[deepCallers]*goroutines.Stack{}, connections: map[*Conn]*goroutines.Connection{},
	}
}

// follows reports whether each request of a process causes a look. Otherwise only its earlier sleeps are followed.
func (s *callSites) follows(p *Process) bool {
	return p.isClient() && !p.dead.Load() && s.late[p] <= maxLateTransfers && s.dumped <= maxDumped
}

// here returns the stack of its caller, or nil if the run collects no call sites.
func (s *callSites) here() *deepCallers {
	if s == nil {
		return nil
	}
	c := new(deepCallers)
	runtime.Callers(2, c[:])
	return c
}

// noteTransfer needs stacks locked.
func (c *Conn) noteTransfer(data []byte, written bool) {
	s := c.p.b.sites
	if s == nil || c.dialed == "" || len(data) == 0 || c.p.b.over.Load() {
		return
	}
	if record.IsZooKeeper(c.dialed) && isPing(data) {
		return
	}
	t := transfer{conn: c, at: c.p.b.now(), data: slices.Clone(data)}
	if written {
		t.writer = s.here()
	}
	s.transfers = append(s.transfers, t)
}

// tracksSites reports whether call sites are being collected.
func (b *Bubble) tracksSites() bool {
	if b.sites == nil || len(b.processes) == 0 || b.over.Load() {
		return false
	}
	if b.sites.tracker == nil {
		b.sites.tracker = goroutines.New(b.processes[0].spec.Log, goroutines.MainModule())
	}
	return true
}

// deliverWithSites applies calls, and notes where each was made.
func (b *Bubble) deliverWithSites(calls []call) {
	s := b.sites
	b.passTransfers()
	for _, c := range calls {
		if c.from == nil {
			b.apply(c)
			continue
		}
		mark, from := s.tracker.Mark(), s.stackOf(c.from)
		declared := func() { s.tracker.Declared(c.process.spec.Index, mark, from) }
		r, _ := c.request.(recorded)
		if task, ok := r.Request.(*record.Task); ok { // it may have to wait for its turn
			done := task.Done
			task.Done = func() { declared(); done() }
		}
		b.apply(c)
		declared()
		s.stale = s.stale || s.follows(c.process)
	}
	s.tracker.Requested()
	if s.stale {
		s.pause = shortestPause
	}
	if len(calls) == 0 && (s.stale && s.dumped < preciseDumps || b.now().Sub(s.looked) >= s.pause) {
		b.look()
	}
}

// passTransfers tells the tracker what the programs have read and written. Their callers are still waiting.
func (b *Bubble) passTransfers() {
	s := b.sites
	stacks.Lock()
	all := s.transfers
	s.transfers = nil
	stacks.Unlock()
	wrote := false
	for _, t := range all {
		if c := b.connectionOf(t.conn); c != nil {
			s.tracker.Transferred(c, t.at, t.data, t.writer != nil)
		}
		if b.periods.length > 0 && time.Duration(t.at) > history.Periods*b.periods.length {
			s.late[t.conn.p]++
		}
		if s.follows(t.conn.p) {
			s.stale, wrote = true, wrote || t.writer != nil
		}
	}
	if wrote {
		b.look()
	}
	for _, t := range all {
		switch c := s.connections[t.conn]; {
		case t.writer == nil:
		case c != nil:
			s.tracker.Sent(c, t.at, s.stackOf(t.writer))
		case record.IsZooKeeper(t.conn.dialed) && s.follows(t.conn.p):
			s.tracker.SentToZooKeeper(t.conn.p.spec.Index, s.stackOf(t.writer))
		}
	}
}

// connectionOf returns nil for a connection to ZooKeeper, or to a host of no known process.
func (b *Bubble) connectionOf(c *Conn) *goroutines.Connection {
	known, seen := b.sites.connections[c]
	if seen {
		return known
	}
	from, fromErr := netip.ParseAddr(c.p.spec.Host.Name())
	to, toErr := netip.ParseAddrPort(string(c.dialed))
	if peer := c.p.processAt(to.Addr().String()); cmp.Or(fromErr, toErr) == nil && peer != 0 && !record.IsZooKeeper(c.dialed) {
		known = b.sites.tracker.Dialed(capture.Host{Addr: from, Process: c.p.spec.Index}, capture.Host{Addr: to.Addr(), Process: peer})
	}
	b.sites.connections[c] = known
	return known
}

// processAt returns the number that the process on a host has in the history, or 0.
func (p *Process) processAt(host string) int {
	for _, other := range p.b.processes {
		if other.spec.Host.Name() == host {
			return other.spec.Index
		}
	}
	if i := slices.IndexFunc(p.spec.Servers, func(a string) bool { return strings.HasPrefix(a, host+":") }); i >= 0 {
		return history.ServerAsClient(i + 1)
	}
	return slices.Index(p.spec.Clients, host) + 1
}

// look shows the tracker where the goroutines of the clients are.
func (b *Bubble) look() {
	s := b.sites
	s.pause = min(2*s.pause+shortestPause, longestPause)
	if s.stale {
		s.pause = shortestPause
	}
	s.stale, s.looked = false, b.now()
	dumped := b.dump()
	all := make([]goroutine, len(dumped))
	for i, g := range dumped {
		all[i] = g.goroutine
	}
	owners := b.owners(all)
	var seen []goroutines.Goroutine
	for _, g := range dumped {
		p := cmp.Or(owners[g.id], s.owners[g.id], s.owners[g.parent])
		s.owners[g.id] = p
		switch {
		case p == nil:
			seen = append(seen, goroutines.Goroutine{ID: g.id, State: g.state, Stack: g.stack})
		case p.isClient() && !p.dead.Load():
			seen = append(seen, goroutines.Goroutine{ID: g.id, Client: p.spec.Index, State: g.state, Stack: g.stack, Sampled: !s.follows(p)})
		}
	}
	s.tracker.Observe(s.looked, seen)
}

func (s *callSites) stackOf(c *deepCallers) *goroutines.Stack {
	if s.taken[*c] == nil {
		s.taken[*c] = s.stackWith(framesAt(c[:]))
	}
	return s.taken[*c]
}

func (s *callSites) stackWith(frames []frame) *goroutines.Stack {
	all := make([]history.Site, 0, len(frames))
	for _, f := range frames {
		if f.function != "runtime.goexit" {
			all = append(all, f.whole())
		}
	}
	return s.tracker.Stack(all)
}

// Annotate adds the call sites to a history that has annotations.
func (b *Bubble) Annotate(log *history.Log) {
	if b.sites != nil && b.sites.tracker != nil && log.Annotations != nil {
		b.sites.tracker.Annotate(log.Annotations)
	}
}

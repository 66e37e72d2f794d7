package goroutines

import (
	"cmp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/sim/callsites"
)

// Tracker follows the goroutines of one run. Its methods are called while all of them are blocked: Observe, then Sent
// for what they have written since, and Requested when that is in the history.
type Tracker struct {
	log    *history.Log
	module Module
	stacks map[string]*Stack
	store  *callsites.Store

	goroutines []*goroutine // by their ids
	sleeps     []sleep

	zooKeeper zooKeeperRequests
	traffic   traffic
	libraries []string // the repositories whose code has called ZooKeeper's client
}

// Goroutine is a blocked goroutine of a client.
type Goroutine struct {
	ID     int
	Client int    // 0 if it is not known whose it is
	State  string // as the runtime names it
	Stack  *Stack
	// Sampled says that its process has made requests unobserved, so a new place of it is neither a call site nor a sleep.
	Sampled bool
}

// goroutine is one stay of a Goroutine at one place.
type goroutine struct {
	Goroutine
	since clock.Instant
	after uint64 // the last position before since
	fresh bool   // it has blocked since the observation before the last
	left  bool   // it has moved on, or ended
	busy  bool   // it waits for the reply to a ZooKeeper request, and so makes no other
	// awaits is the connection of another protocol on which it has made a request, if any.
	awaits *Connection
}

type sleep struct {
	goroutine
	until clock.Instant
	ended bool
}

// New returns a tracker for the run that writes a log.
func New(log *history.Log, m Module) *Tracker { return NewSharing(log, m, callsites.NewStore()) }

// NewSharing returns the tracker of one real process. The owner of the store annotates that, and then calls AnnotateSleeps.
func NewSharing(log *history.Log, m Module, store *callsites.Store) *Tracker {
	return &Tracker{log: log, module: m, stacks: map[string]*Stack{}, store: store}
}

// Observe takes all goroutines of the clients, sorted by id.
func (t *Tracker) Observe(now clock.Instant, all []Goroutine) {
	before := t.goroutines
	for _, g := range before {
		g.left = true
	}
	t.goroutines = make([]*goroutine, len(all))
	for i, seen := range all {
		g := &goroutine{Goroutine: seen, fresh: true}
		if j, found := slices.BinarySearchFunc(before, seen.ID, func(g *goroutine, id int) int { return g.ID - id }); found {
			g.Client = cmp.Or(g.Client, before[j].Client)
			if before[j].Stack == seen.Stack {
				g = before[j]
				g.left, g.fresh = false, g.awaits != nil && g.awaits.heard > g.since // in a loop, it is back at the same place
			}
		}
		t.goroutines[i] = g
	}
	t.matchReplies()
	for _, g := range before {
		if (g.left || g.fresh) && now.Sub(g.since) >= callsites.MinSleep {
			t.sleeps = append(t.sleeps, sleep{goroutine: *g, until: now})
		}
		if g.left && len(t.linesOf(g.Stack)) > 0 && hasEnded(g.Goroutine, all) {
			g.since, g.after = now, callsites.LastPosition(t.log)
			t.sleeps = append(t.sleeps, sleep{goroutine: *g, until: clock.Never, ended: true})
		}
	}
	for i, g := range t.goroutines {
		if g.fresh {
			g.since, g.after, g.Sampled = now, callsites.LastPosition(t.log), all[i].Sampled
		}
	}
}

// hasEnded reports whether a goroutine is gone while its process runs on.
func hasEnded(g Goroutine, all []Goroutine) bool {
	gone := !slices.ContainsFunc(all, func(o Goroutine) bool { return o.ID == g.ID })
	return gone && slices.ContainsFunc(all, func(o Goroutine) bool { return o.Client == g.Client && o.ID < g.ID })
}

// callers returns the goroutines that may be a client's, are free to make a request, and pass a test.
func (t *Tracker) callers(client int, test func(*goroutine) bool) (all []*goroutine) {
	for _, g := range t.goroutines {
		if (g.Client == client || g.Client == 0) && !g.busy && !g.Sampled && test(g) {
			all = append(all, g)
		}
	}
	return all
}

// Mark is the length of a history at some moment.
type Mark struct{ ops, facts int }

// Mark returns the present one.
func (t *Tracker) Mark() Mark { return Mark{len(t.log.Ops), len(t.log.Facts)} }

// Declared gives a call site to what a process has declared since a mark, unless that has one.
func (t *Tracker) Declared(process int, since Mark, from *Stack) {
	set := func(position uint64) {
		if !t.store.Has(position) {
			t.store.Place(position, callsites.Site{Lines: from.own})
		}
	}
	for i := since.ops; i < len(t.log.Ops); i++ {
		if op := &t.log.Ops[i]; op.Client == process && op.Kind != history.Wire && (op.Kind != history.Note || from.logs()) {
			set(op.Call)
		}
	}
	for i := since.facts; i < len(t.log.Facts); i++ {
		if f := &t.log.Facts[i]; f.Client == process && strings.HasPrefix(string(f.Kind), "declared.") {
			set(f.Seq)
		}
	}
}

// Annotate writes down what the tracker has found.
func (t *Tracker) Annotate(a *recorded.Annotations) {
	t.store.Annotate(a)
	t.AnnotateSleeps(a)
	t.annotateCalls(a)
}

// AnnotateSleeps writes down where the goroutines have waited.
func (t *Tracker) AnnotateSleeps(a *recorded.Annotations) {
	sleeps := slices.Clip(t.sleeps)
	for _, g := range t.goroutines {
		sleeps = append(sleeps, sleep{goroutine: *g, until: clock.Never})
	}
	for _, s := range sleeps {
		lines := t.linesOf(s.Stack)
		if s.Client == 0 || len(lines) == 0 || s.Sampled || s.Stack.accepts() || s.ended && s.Stack.handlesCall() {
			continue
		}
		in := s.State
		if s.Stack.entry.Function != "" && s.Stack.entry.Package != "runtime" {
			in = plainName(s.Stack.entry)
		}
		a.Sleeps = append(a.Sleeps, recorded.Sleep{
			Client: s.Client, Stack: t.store.Keep(a, lines), In: in, From: s.since, Until: s.until, After: s.after, Ended: s.ended,
		})
	}
}

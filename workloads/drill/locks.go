package drill

import (
	"cmp"
	"context"
	"time"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/recipes"
	"github.com/zoobreak/zoobreak/workloads"
)

// Held is what a lock has granted, whatever type it has there.
type Held struct {
	Token   client.Zxid
	Lost    client.Signal // nil: nobody tells
	Release func(ctx context.Context) error
	Guard   []client.Op // they make a Multi happen only while it is held; none: it cannot be checked
	Shared  bool        // others may have it at the same time
	// Number identifies the request in the history, if the recipe passes an identity on.
	Number int64
	// Asked fires when somebody asks for the lock; nil: nobody can.
	Asked client.Signal
	// Sure is asked right before something is written, if there is such a question.
	Sure func(ctx context.Context) bool
}

// shared is what the evidence says of something that others may have as well (checkers/recipes).
const shared = "shared"

// Granted is what a recipe has granted.
func Granted(g *recipes.Grant, err error) (*Held, error) {
	if err != nil {
		return nil, err
	}
	return &Held{Token: g.Token, Lost: g.Lost(), Release: g.Release, Guard: []client.Op{g.Check()}}, nil
}

// Locks makes a lock of a client, and returns how it is acquired. Who acquires it again uses
// the same lock, as long as the client lives.
type Locks func(c client.Client, dir client.Path) func(ctx context.Context) (*Held, error)

// Turns is a program that takes turns under locks. In each turn it adds one to a counter
// outside of the service, which, if it is fenced, is shown the lock's token.
func Turns(locks Locks, fenced bool) *workloads.Program {
	return TurnsOf(func(*workloads.Process) Locks { return locks }, fenced)
}

// TurnsOf is Turns under locks that take more than a client: the time of day, or other clients.
func TurnsOf(locks func(p *workloads.Process) Locks, fenced bool) *workloads.Program {
	return &workloads.Program{Verbs: []string{"lock.turn"}, Run: func(p *workloads.Process) {
		t := &turns{user: use(p), locks: locks(p), fenced: fenced}
		t.each(t.turn)
	}}
}

// DrawTurns draws count turns of a client under a few locks, spread over a time. Some hold
// the lock for long, and some give up waiting.
func DrawTurns(key rng.Key, client, count int, over time.Duration) []workloads.Op {
	ops := make([]workloads.Op, count)
	for i := range ops {
		k := key.Int(uint64(i))
		ops[i] = workloads.Op{
			Client: client, Do: "lock.turn", Path: "/lock",
			At:  spread(k, i, count, over),
			For: millis(k.Of("for"), 1, 200),
		}
		if k.Of("long").Chance(1, 10) {
			ops[i].For = millis(k.Of("longer"), 500, 3000)
		}
		if k.Of("impatient").Chance(1, 5) {
			ops[i].Within = millis(k.Of("within"), 1, 1000)
		}
	}
	return ops
}

// DrawLongTurns draws as DrawTurns does, but half of the turns are long, so that others wait.
func DrawLongTurns(key rng.Key, client, count int, over time.Duration) []workloads.Op {
	ops := DrawTurns(key, client, count, over)
	for i := range ops {
		if k := key.Int(uint64(i)); k.Of("half").Chance(1, 2) {
			ops[i].For = millis(k.Of("half as long"), 500, 2500) // three in a row end in time
		}
	}
	return ops
}

// spread returns when the operation with index i of count begins.
func spread(key rng.Key, i, count int, over time.Duration) clock.Span {
	slot := over.Milliseconds() / int64(count)
	return clock.Span(time.Duration(slot*int64(i)+key.Of("at").Between(0, slot)) * time.Millisecond)
}

// millis draws a span of whole milliseconds: plans are read by people.
func millis(key rng.Key, from, to int64) clock.Span {
	return clock.Span(time.Duration(key.Between(from, to)) * time.Millisecond)
}

type turns struct {
	*user
	locks  Locks
	fenced bool
	made   map[client.Path]func(context.Context) (*Held, error)
}

// lock returns the lock of a directory.
func (t *turns) lock(dir client.Path) func(context.Context) (*Held, error) {
	if t.renewed() || t.made == nil {
		t.made = map[client.Path]func(context.Context) (*Held, error){}
	}
	if t.made[dir] == nil {
		t.made[dir] = t.locks(t.c, dir)
	}
	return t.made[dir]
}

func (t *turns) turn(op workloads.Op) {
	t.keep(op, t.lock(op.Path), func(h *Held) { t.work(h, op) })
}

// keep acquires what an operation is about, keeps it while something is done, and releases it.
func (u *user) keep(op workloads.Op, acquire func(context.Context) (*Held, error), while func(h *Held)) {
	var h *Held
	on := history.Op{Kind: history.Acquire, Name: string(op.Path)}
	asked := on
	if op.Do == "rw.tryread" {
		asked.Text = shared
	}
	if u.did(asked, op.Within, func(ctx context.Context, done *history.Op) (err error) {
		if h, err = acquire(ctx); err == nil {
			u.tell(done, h)
		}
		return err
	}) != nil {
		return
	}
	ctx, released := context.WithCancel(context.Background())
	defer released()
	u.tellLost(ctx, op.Path, h)
	u.tellAsked(ctx, op.Path, h)
	u.releaseAgain(op, h)
	while(h)
	on.Kind = history.Release
	u.release(on, func(ctx context.Context) error { return h.Release(ctx) })
}

// tell writes down what has been granted.
func (u *user) tell(done *history.Op, h *Held) {
	done.Token, done.Session, done.Value = int64(h.Token), u.c.Session().ID(), h.Number
	if h.Shared {
		done.Text = shared
	}
}

// tellLost writes down when the client is told that it may have lost what it has: it believes
// in it no longer, whatever it is doing.
func (u *user) tellLost(ctx context.Context, dir client.Path, h *Held) {
	if h.Lost == nil {
		return
	}
	u.Spawn("told of "+string(dir), func() {
		if h.Lost.Wait(ctx) == nil && ctx.Err() == nil {
			u.Began(history.Op{Kind: history.Lost, Name: string(dir)})(history.OK, nil)
		}
	})
}

// work reads the counter that the lock protects, waits, and writes it, unless the lock may have been lost meanwhile.
// The operation's value names the counter. Without one, it has the name of its lock.
func (t *turns) work(h *Held, op workloads.Op) {
	name := cmp.Or(op.Value, string(op.Path))
	n, err := t.read(name, h.Token)
	if err != nil || !t.hold(h, time.Duration(op.For)) || h.Sure != nil && !h.Sure(context.Background()) {
		return
	}
	t.write(name, h.Token, n+1)
}

// hold lets time pass, and reports whether the client still believes in what it has.
func (u *user) hold(h *Held, d time.Duration) bool {
	switch {
	case h.Lost == nil:
		return u.Sleep(context.Background(), d) == nil
	case h.Asked != nil:
		return u.holdUntilAsked(h, d)
	}
	lost, err := h.Lost.WaitUntil(context.Background(), u.Now().Add(d))
	return !lost && err == nil
}

func (t *turns) read(name string, token client.Zxid) (int64, error) {
	if t.fenced {
		return t.Counters.ReadFenced(name, token)
	}
	return t.Counters.Read(name)
}

func (t *turns) write(name string, token client.Zxid, v int64) {
	if t.fenced {
		t.Counters.WriteFenced(name, token, v)
		return
	}
	t.Counters.Write(name, v)
}

package guest

import (
	"context"
	"reflect"

	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

// Query reads state outside the service that the test models itself, such as a row of a database. The request
// crosses the simulated network, and do is called at the instant at which it arrives; do must not block. Query
// returns the error of do, or ErrOver once the run is over. Accesses under one name are checked as those of a
// Counter are: no update may be lost.
func (p *Process) Query(name string, do func() error) error {
	return p.visit(context.Background(), name, false, do)
}

// Effect is Query for a change. If do returns an error, the change counts as refused, as by a row that checks a
// fencing token. After ErrOver, do may or may not have been called.
//
// An Effect counts as based on the last Query of its name, so a change by another process in between is a lost update. That does
// not apply if it visibly keeps that change in the Shared state, as an increment or an append does, and the process declares no
// lock. Give any other atomic change a name that no Query uses.
func (p *Process) Effect(name string, do func() error) error {
	return p.visit(context.Background(), name, true, do)
}

// QueryContext is Query that returns ctx.Err() when ctx ends before the answer arrives. After that, do is not called.
func (p *Process) QueryContext(ctx context.Context, name string, do func() error) error {
	return p.visit(ctx, name, false, do)
}

// EffectContext is Effect that returns ctx.Err() when ctx ends before the answer arrives. As with a real database, the
// outcome is then unknown: a request that is on its way still takes effect, so do may be called after EffectContext has
// returned, and must not write to the caller's variables.
func (p *Process) EffectContext(ctx context.Context, name string, do func() error) error {
	return p.visit(ctx, name, true, do)
}

func (p *Process) visit(ctx context.Context, name string, write bool, do func() error) error {
	if p.own != nil {
		p.own.link.Refuse("p.Query or p.Effect, which work on memory that all clients share", withoutSharedMemory)
	}
	if err := ctx.Err(); err != nil {
		return err
	}
	step := p.reach(name).step(write, 0)
	step.Apply, step.State = p.b.visiting(p, do), p.b.copyShared
	t := p.performUntil(ctx, step)
	if t.Outcome == record.Canceled {
		return ctx.Err()
	}
	return errorOf(t)
}

// Shared returns the one T that all programs of a run share, initially zero: for example the table of a database
// that the test models. Use it only inside Query and Effect, so that programs reach it over the network.
func Shared[T any](p *Process) *T {
	if p.own != nil {
		return sharedWithProcess[T](p.own)
	}
	v, known := p.b.shared.LoadOrStore(reflect.TypeFor[T](), new(T))
	if !known {
		p.b.modeled.Store(reflect.TypeFor[T](), v)
	}
	return v.(*T)
}

// HasSharedState reports whether a program has used Shared, Query or Effect.
func (b *Bubble) HasSharedState() (has bool) {
	b.modeled.Range(func(any, any) bool {
		has = true
		return false
	})
	return has || b.visit.hasBeen
}

// Share makes v the value that Shared returns for its type. Only the simulator calls this, before any guest runs.
func Share[T any](b *Bubble, v *T) { b.shared.Store(reflect.TypeFor[T](), v) }

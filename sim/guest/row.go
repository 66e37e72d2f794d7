package guest

import (
	"context"
	"reflect"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/resource"
)

// Query reads something outside of the service that the test itself stands in for, such as a row of a database. Do is carried out there, at
// the one instant at which the request has come over the network, and must not wait for anything. Its error is that of Query; when the run is over,
// that is ErrOver. What is read and changed under one name is judged as a Counter is: no update may be lost.
func (p *Process) Query(name string, do func() error) error {
	return p.visit(context.Background(), name, false, do)
}

// Effect changes it. Do may have been carried out although the run ends before the answer comes; with an error of its own it
// counts as refused, which is what a row does that checks a fencing token.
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
	if err := ctx.Err(); err != nil {
		return err
	}
	q := p.reach(resource.Request{Name: name, Write: write}).q
	r, about := resource.Reply{}, &row{do: do}
	t := &task{do: func() { p.client.request(q, &r, about) }}
	p.askUntil(ctx, t)
	switch {
	case t.canceled:
		return ctx.Err()
	case r.ID == 0:
		return ErrOver
	}
	return about.err
}

// Shared returns the one T that all programs of a run have in common, zero to begin with: the table of a database that the test stands in
// for. To use it within Query and Effect only is to reach it over the network.
func Shared[T any](p *Process) *T {
	v, _ := p.b.shared.LoadOrStore(reflect.TypeFor[T](), new(T))
	return v.(*T)
}

// row is a request about what a test stands in for. The resource keeps a counter of that name, which says how often it was changed.
type row struct {
	do  func() error
	err error
}

// arrived is for the driver: the request has taken effect.
func (w *row) arrived(op *history.Op, r resource.Reply) {
	w.err = w.do()
	w.note(op, r)
}

// note tells reports of the version, which is all that is known of the content.
func (w *row) note(op *history.Op, r resource.Reply) {
	if w.err == nil {
		op.Value, op.Version = r.Version, r.Version
	}
}

func (w *row) refused() error {
	if w == nil {
		return nil
	}
	return w.err
}

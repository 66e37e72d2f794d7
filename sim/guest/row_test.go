package guest_test

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/guest"
)

func TestACanceledEffectStillArrivesAndACanceledQueryDoesNot(t *testing.T) {
	var errs []error
	var ran []string
	require.NoError(t, run(t, 1, func(w *world) {
		w.process().Start(func(p *guest.Process) {
			try := func(name string, timeout time.Duration, access func(context.Context, string, func() error) error) {
				ctx, cancel := context.WithTimeout(p.Context(), timeout)
				defer cancel()
				errs = append(errs, access(ctx, "row", func() error { ran = append(ran, name); return nil }))
			}
			try("query", time.Second, p.QueryContext)
			try("canceled effect", time.Microsecond, p.EffectContext)
			time.Sleep(time.Second)
			try("effect", time.Second, p.EffectContext)
			try("canceled query", time.Microsecond, p.QueryContext)
			try("never sent", 0, p.EffectContext)
		})
		w.until(t, 3*second)
		require.NoError(t, w.log.Validate())
		writes := w.ops(history.EffectWrite)
		require.Len(t, writes, 2)
		require.Equal(t, history.Unknown, writes[0].Status)
		require.EqualValues(t, 1, writes[0].Version, "the history knows that it took effect")
	}))
	late := context.DeadlineExceeded
	require.Equal(t, []error{nil, late, nil, late, late}, errs)
	require.Equal(t, []string{"query", "canceled effect", "effect"}, ran)
}

func TestAnEffectIsCanceledWhileItWaitsForAnotherAccess(t *testing.T) {
	var err error
	var ran bool
	require.NoError(t, run(t, 1, func(w *world) {
		p := w.process()
		heal := w.isolate(p, w.clients[0])
		p.Start(func(p *guest.Process) {
			go p.Counter("db").Read()
			time.Sleep(time.Millisecond)
			ctx, cancel := context.WithTimeout(p.Context(), time.Second)
			defer cancel()
			err = p.EffectContext(ctx, "row", func() error { ran = true; return nil })
		})
		w.until(t, 2*second)
		heal()
		w.until(t, 10*second)
		require.Empty(t, w.ops(history.EffectWrite))
	}))
	require.ErrorIs(t, err, context.DeadlineExceeded)
	require.False(t, ran)
}

func TestALeaseCountsFromItsRequest(t *testing.T) {
	require.NoError(t, run(t, 1, func(w *world) {
		w.process().Start(func(p *guest.Process) {
			p.Lease(time.Minute) // never granted
			time.Sleep(time.Second)
			granted := p.Lease(5 * time.Second)
			time.Sleep(time.Second)
			granted()
		})
		w.until(t, 3*second)
		require.Equal(t, history.LeaseGranted, w.log.Facts[0].Kind)
		require.Equal(t, 2*second, w.log.Facts[0].At)
		require.Equal(t, &history.Guest{Since: second, TTL: 5 * time.Second}, w.log.Facts[0].Guest)
	}))
}

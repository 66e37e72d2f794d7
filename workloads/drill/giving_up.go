package drill

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/workloads"
)

// A time limit nearly always ends a call in its longest wait. What a recipe must undo differs from request to request, so the
// injection recorded.GiveUp ends the call at a chosen one.

// deadline is the time limit of a call, which its requests find in their context. Only a call that has one may be given up.
type deadline struct {
	began  clock.Instant
	after  time.Duration
	cancel context.CancelFunc
	ended  clock.Instant // when an injection ended the call, or 0
}

// shortened is the error of a call that an injection has ended.
type shortened struct {
	error
	at clock.Instant
}

func (s shortened) Unwrap() error { return s.error }

// settle corrects the limit of a call that has returned, and returns its error. The error carries the correction, because a
// call for several locks is recorded once for each, and only the innermost has the context.
func (d *deadline) settle(err error) error {
	if err != nil && d.ended > 0 {
		err = shortened{err, d.ended}
	}
	var s shortened
	if errors.As(err, &s) {
		d.after = min(d.after, s.at.Sub(d.began))
	}
	return err
}

type deadlineKey struct{}

func deadlineOf(ctx context.Context) *deadline {
	d, _ := ctx.Value(deadlineKey{}).(*deadline)
	return d
}

// shorten ends the call's context after some time, or before it returns if that is 0.
func (d *deadline) shorten(ctx context.Context, p *workloads.Process, left time.Duration) {
	end := func() {
		if p.Sleep(ctx, max(left, time.Microsecond)) == nil { // the history takes a limit of 0 for none
			d.ended = p.Now()
			d.cancel()
		}
	}
	if left == 0 {
		end()
		return
	}
	p.Spawn("give up", end)
}

// inFlight is less than any round trip.
const inFlight = 100 * time.Microsecond

// drawGivingUp makes one call of an operation fail at a request. Often the request before has an unknown outcome, and one of
// those after, which clean up, fails too.
func drawGivingUp(key rng.Key, op *workloads.Op) {
	op.Within, op.Finish = cmp.Or(op.Within, clock.Span(4*time.Second)), cmp.Or(op.Finish, clock.Span(time.Second))
	op.Inject = nil
	call := rng.Pick(key.Of("call"), 1, 1, 1, 2, 2, 3)
	nth := int(key.Of("nth").Below(rng.Pick[uint64](key.Of("range"), 1, 2, 4, 8)))
	next := func(kind workloads.InjectionKind, lasts time.Duration) {
		nth++
		op.Inject = append(op.Inject, workloads.Injection{Call: call, Nth: nth, Kind: kind, For: clock.Span(lasts)})
	}
	if key.Of("in doubt").Chance(1, 3) {
		next(rng.Pick(key.Of("doubt"), workloads.LoseReply, workloads.LoseRequest, workloads.Resend), 0)
	}
	next(recorded.GiveUp, rng.Pick(key.Of("when"), 0, 0, inFlight, inFlight, 10*time.Millisecond))
	for i := range key.Of("cleanups").Below(3) {
		nth += rng.Pick(key.Of("gap").Int(i), 0, 0, 1, 2)
		next(rng.Pick(key.Of("cleanup").Int(i), workloads.LoseRequest, workloads.LoseReply, workloads.Refuse, workloads.Resend), 0)
	}
}

package drill

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/wire"
	"github.com/zoobreak/zoobreak/workloads"
)

// injector carries out the injections of a program's current operation.
type injector struct {
	p         *workloads.Process
	first     client.SessionID // of the program
	dir       client.Path      // of the operation
	planned   []workloads.Injection
	requests  int           // since the operation began
	calls     []int         // for each call of the operation, how many requests came before it
	expires   clock.Instant // later requests are not the operation's
	throttled clock.Instant // until when
	// streak counts the requests that were throttled at one instant.
	streak   int
	streakAt clock.Instant
}

// aftermath is how long after its own time limits an operation's injections still apply, to what it began in the background.
const aftermath = 2 * time.Second

// mostAtOnce is far more requests than the tasks of a program make at one instant, if each pauses before it tries again.
const mostAtOnce = 200

func (in *injector) begin(op workloads.Op) {
	in.dir, in.planned, in.requests, in.expires = op.Path, op.Inject, 0, in.p.Now().Add(time.Duration(op.For+op.Within)+aftermath)
	in.calls = nil
}

// due reports whether an injection is for the latest request.
func (in *injector) due(x workloads.Injection) bool {
	if x.Call == 0 {
		return x.Nth == in.requests
	}
	return x.Call <= len(in.calls) && in.calls[x.Call-1]+x.Nth == in.requests
}

// request is one that a recipe is about to make.
type request struct {
	name  string
	path  client.Path
	write bool
}

// next returns how a request fails, or "" if it does not.
func (in *injector) next(ctx context.Context, r request) workloads.InjectionKind {
	caller := callOf(ctx)
	caller.checkGoesOn(in.p, r)
	if in.throttles() {
		return workloads.Throttle
	}
	in.requests++
	i := slices.IndexFunc(in.planned, in.due)
	if i < 0 || in.p.Now() > in.expires {
		return ""
	}
	x := in.planned[i]
	if x.Kind == recorded.GiveUp && deadlineOf(ctx) == nil {
		return ""
	}
	if x.Kind == workloads.Refuse && caller == nil && !r.write {
		x.Kind = workloads.LoseRequest // a background task that may not read gives up, or hides the node, as documented
	}
	event := history.Op{Kind: history.Event, Source: history.FromClient, Name: history.RequestFailed, Path: r.path, Text: string(x.Kind) + " " + r.name}
	if x.Kind == workloads.Refuse {
		event.Code = wire.NoAuth
	}
	event.Ended(time.Duration(x.For), "")
	in.p.Began(event)(history.OK, nil)
	if x.Kind == recorded.GiveUp {
		deadlineOf(ctx).shorten(ctx, in.p, time.Duration(x.For))
		return ""
	}
	if x.Kind == workloads.Delay {
		in.p.Sleep(ctx, time.Duration(x.For)) // if that fails, so does the request
		return ""
	}
	in.throttled = in.p.Now().Add(time.Duration(x.For))
	return x.Kind
}

// throttles reports whether requests are being throttled. They fail at once, so a retry without a pause would stop virtual time.
func (in *injector) throttles() bool {
	now := in.p.Now()
	if now >= in.throttled {
		return false
	}
	if now != in.streakAt {
		in.streak, in.streakAt = 0, now
	}
	if in.streak++; in.streak > mostAtOnce {
		in.p.Expect("a recipe pauses before it tries again", false, fmt.Sprint(mostAtOnce, " requests at one instant"))
		in.throttled = now
	}
	return true
}

// fate returns how a request fails. One that would fail anyway, without being sent, is left to the client.
func (s *scope) fate(ctx context.Context, r request) workloads.InjectionKind {
	if ctx.Err() != nil || s.in.p.Stopped() || ended(s.Client) {
		return ""
	}
	if s.in.first == 0 {
		s.in.first = s.Session().ID()
	}
	return s.in.next(ctx, r)
}

// fail returns the error of a request that is not sent.
func (r request) fail(ctx context.Context, kind workloads.InjectionKind) error {
	switch kind {
	case workloads.Refuse:
		callOf(ctx).refuse(r)
		return &client.Error{Op: r.name, Path: r.path, Code: wire.NoAuth}
	case workloads.Throttle:
		return &client.Error{Op: r.name, Path: r.path, Code: wire.ThrottledOp}
	}
	return &client.Error{Op: r.name, Path: r.path, Code: wire.ConnectionLoss, Unknown: r.write}
}

// read returns the error of a read, or nil if it is to be sent.
func (s *scope) read(ctx context.Context, name string, path client.Path) error {
	r := request{name, path, false}
	if kind := s.fate(ctx, r); kind != "" {
		return r.fail(ctx, kind)
	}
	return nil
}

// send sends a write as often as its fate says.
func (r request) send(ctx context.Context, kind workloads.InjectionKind, send func() error) error {
	if kind == "" {
		return send()
	}
	if kind != workloads.LoseReply && kind != workloads.Resend {
		return r.fail(ctx, kind)
	}
	if err := send(); err != nil && (refusal(err) == wire.OK || refusal(err) == wire.SessionExpired) {
		return err // there was no reply to lose, or the session is over
	}
	if kind == workloads.LoseReply {
		return r.fail(ctx, kind)
	}
	err := send()
	if receipt := client.ReceiptOf(ctx); receipt != nil {
		receipt.Tries++
	}
	if err != nil {
		return fmt.Errorf("%w: %w", err, client.ErrUnknownOutcome)
	}
	return nil
}

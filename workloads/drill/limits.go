package drill

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/client/record"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/recipes"
	"github.com/zoobreak/zoobreak/workloads"
)

// This file has what programs do only in runs that are recorded in detail (workloads.Process.Detailed).

// mostLate is how long an operation may be overdue. A client that long waits have held up skips to the present, so that
// its last operations still run before the history ends.
const mostLate = 4 * time.Second

// skips reports whether the client is too late for an operation. It never skips its last.
func (u *user) skips(op workloads.Op) bool {
	return u.Detailed && u.HasNext() && u.Now().Sub(clock.Instant(op.At)) > mostLate
}

// release records a call that gives something back. If the call's context ends or the service refuses it, the recipe goes on in
// the background, so the outcome is unknown.
func (u *user) release(op history.Op, do func(ctx context.Context) error) error {
	limit := u.current.Finish
	return u.did(op, limit, func(ctx context.Context, _ *history.Op) error {
		err := do(ctx)
		if limit > 0 && record.FailureOf(err) == history.GaveUp || errors.Is(err, client.ErrNoAuth) {
			return fmt.Errorf("%w: %w", err, client.ErrUnknownOutcome)
		}
		return err
	})
}

// errInjected is the error of a callback that fails on purpose.
var errInjected = errors.New("the workload's callback failed")

// failure classifies the error of a recipe's operation.
func failure(op *history.Op, err error) history.Failure {
	is := func(targets ...error) bool {
		return slices.ContainsFunc(targets, func(target error) bool { return errors.Is(err, target) })
	}
	switch kind := record.FailureOf(err); {
	case kind == history.GaveUp, kind == history.SessionOver:
		return kind
	case is(client.ErrNoAuth):
		return history.NotAllowed
	case is(errInjected):
		return ""
	case is(recipes.ErrHeld, recipes.ErrRoundOver, recipes.ErrFilled, recipes.ErrNobody),
		op.Name == "set" && is(client.ErrBadVersion), op.Name == "renew" && is(recipes.ErrGrantLost):
		return history.Unavailable
	case is(recipes.ErrPlaceLost, recipes.ErrGrantLost, recipes.ErrDeposed):
		return history.GrantLost
	default:
		return kind
	}
}

// instant records an operation of a recipe that takes no time, beside whatever else the program does.
func instant(p *workloads.Process, op history.Op, s history.Status) {
	op.Process = p.Line()
	p.Began(op)(s, nil)
}

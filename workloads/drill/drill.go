package drill

import (
	"context"
	"errors"
	"time"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
	"github.com/zoobreak/zoobreak/workloads"
)

// gaveUp is what the evidence says of an operation whose time was over (checkers/recipes).
const gaveUp = "gave up waiting"

// user is a program with the client that it uses now.
type user struct {
	*workloads.Process
	c client.Client
	// lines are under which numbers it is written down what is done beside other things, by
	// what it is about. Without one, the program does one thing after the other.
	lines map[string]int
	// current is the operation of the plan that began last. It says how contexts end.
	current workloads.Op
	in      *injector // nil unless the run is recorded in detail
	closeC  func()    // closes the scope of c
	former  *Held     // what the program acquired last
}

// use starts a program.
func use(p *workloads.Process) *user {
	u := &user{Process: p, lines: map[string]int{}}
	if p.Detailed {
		u.in = &injector{p: p}
	}
	u.c, u.closeC = u.scoped(p.Client)
	return u
}

// beside lets a program do something with each of several subjects at a time.
func (u *user) beside(subjects ...string) {
	for _, s := range subjects {
		if u.lines[s] == 0 {
			u.lines[s] = u.Line()
		}
	}
}

// each carries out the operations of the program, one after the other. What outlasts them needs a scope of its own.
func (u *user) each(do func(op workloads.Op)) {
	for {
		op, ok := u.Next(context.Background())
		switch u.current = op; {
		case !ok:
			u.closeC()
			return
		case u.skips(op):
		case op.Do == Intrude:
			u.intrude(op)
		default:
			if u.in != nil {
				u.in.begin(op)
			}
			do(op)
		}
	}
}

// renewed returns whether the client is another one than before: when its session has ended and
// it begins no other by itself, the program opens one, and makes new objects with it.
func (u *user) renewed() bool {
	if !ended(u.c) {
		return false
	}
	u.closeC()
	u.c, u.closeC = u.scoped(u.Open())
	return true
}

// ended reports whether a client has ended with its session.
func ended(c client.Client) bool {
	s := c.Session().State()
	return s == client.Expired || s == client.Closed
}

// within is a context that ends when an operation's time is over, if it has one.
func (u *user) within(span clock.Span) (context.Context, context.CancelFunc) {
	return u.Within(span, u.current.Cancel)
}

// did writes down an operation of a recipe, which is told when to give up.
func (u *user) did(op history.Op, within clock.Span, do func(ctx context.Context, done *history.Op) error) error {
	about := op.Name
	op.Process = u.lines[about]
	ended := u.Began(op)
	ctx, cancel := u.within(within)
	defer cancel()
	limit := &deadline{began: u.Now(), after: time.Duration(within), cancel: cancel}
	if u.in != nil && within > 0 {
		ctx = context.WithValue(ctx, deadlineKey{}, limit)
	}
	done := op
	name := op.Name
	if op.Kind != history.Recipe {
		name = string(op.Kind)
	}
	err := u.calling(ctx, name, op.Path, func(ctx context.Context) error { return do(ctx, &done) })
	err = limit.settle(err)
	ended(status(err), func(op *history.Op) {
		op.Name, op.Token, op.Session, op.Value, op.Version, op.Text, op.Zxid = done.Name, done.Token, done.Session, done.Value, done.Version, done.Text, done.Zxid
		if err != nil {
			op.Error, op.Code = err.Error(), refusal(err)
		}
		late := errors.Is(err, context.DeadlineExceeded) || within > 0 && errors.Is(err, context.Canceled)
		if late && !(u.Detailed && op.Kind == history.Release) { // the text of a release says what kind it is
			op.Text = gaveUp
		}
		if u.Detailed {
			op.Ended(limit.after, failure(op, err))
		}
	})
	if op.Process != 0 && status(err) == history.Unknown {
		u.lines[about] = u.Line() // the old number is of what may still happen
	}
	return err
}

// refusal is what the service answered, if that is why something failed.
func refusal(err error) wire.Code {
	var refused *client.Error
	var multi *client.MultiError
	switch {
	case errors.As(err, &refused):
		return refused.Code
	case errors.As(err, &multi):
		return multi.Code
	}
	return wire.OK
}

func status(err error) history.Status {
	switch {
	case err == nil:
		return history.OK
	case errors.Is(err, client.ErrUnknownOutcome):
		return history.Unknown
	}
	return history.Fail
}

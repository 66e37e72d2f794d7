package course

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads"
)

// lostAnswer: a connection can break when the service has done what was asked, and has not said so.
func lostAnswer() Lesson {
	return stage{once(), answerLost()}.lesson(Lesson{
		Name:    "lost-answer",
		Choice:  "a call whose connection breaks may or may not have taken effect",
		Instead: "put a unique id in the node's name, and look for it before retrying",
		Rule:    onceRule,
	}, []actor{ordersAgain, clerk}, []actor{ordersOnce, clerk})
}

// answerLost breaks the first client's connection when the first change of what it is about is
// committed: the answer is on its way.
func answerLost() []fault.Clause {
	return []fault.Clause{{Kind: fault.Reset, Who: fault.Client(1), At: clock.Span(at3s - 100*time.Millisecond), On: fault.OnCommitted, Nth: 1}}
}

// ordersAgain orders a book, and retries after any error.
func ordersAgain(p *workloads.Process, ctx context.Context) {
	p.Client.Create(ctx, "/orders", nil, client.Persistent)
	at(p, at3s)
	for {
		_, _, err := p.Client.Create(ctx, "/orders/book-", nil, client.PersistentSequential)
		if err == nil {
			return
		}
		p.Sleep(ctx, 500*time.Millisecond)
	}
}

func ordersOnce(p *workloads.Process, ctx context.Context) {
	p.Client.Create(ctx, "/orders", nil, client.Persistent)
	at(p, at3s)
	name := "book-" + p.Client.Nonce() + "-"
	for !isThere(p, ctx, name) {
		_, _, err := p.Client.Create(ctx, client.Path("/orders/"+name), nil, client.PersistentSequential)
		if err == nil {
			return
		}
		p.Sleep(ctx, 500*time.Millisecond)
	}
}

// isThere looks for an order. Without the sync it might read from a server that lags.
func isThere(p *workloads.Process, ctx context.Context, name string) bool {
	for {
		if p.Client.Sync(ctx, "/orders") == nil {
			if orders, _, err := p.Client.Children(ctx, "/orders"); err == nil {
				return strings.Contains(strings.Join(orders, " "), name)
			}
		}
		p.Sleep(ctx, 100*time.Millisecond)
	}
}

// clerk lists the orders to ship.
func clerk(p *workloads.Process, ctx context.Context) {
	at(p, 8*time.Second)
	p.Client.Sync(ctx, "/orders")
	p.Client.Children(ctx, "/orders")
}

// lostMiddle: what one client asks for happens in that order, but not all of it need happen.
func lostMiddle() Lesson {
	faults := []fault.Clause{
		{Kind: fault.Cut, Who: fault.Client(1), At: clock.Span(at3s - 50*time.Millisecond), For: clock.Span(100 * time.Millisecond)},
		{Kind: fault.Reset, Who: fault.Client(1), At: clock.Span(at3s + 20*time.Millisecond)}, // with page 3, which is on its way
	}
	return stage{noGap(), faults}.lesson(Lesson{
		Name:    "lost-middle",
		Choice:  "a client's calls take effect in order, but one can fail while later ones succeed",
		Instead: "continue only after a call has succeeded",
		Rule:    noGapRule,
	}, []actor{writesOn, reader}, []actor{writesOneByOne, reader})
}

const pages = 6

// writesOn writes a page every 200 ms: they arrive in order anyway.
func writesOn(p *workloads.Process, ctx context.Context) {
	p.Client.Create(ctx, "/book", nil, client.Persistent)
	for page := 1; page <= pages; page++ {
		at(p, at3s+time.Duration(page-3)*200*time.Millisecond)
		p.Client.Create(ctx, client.Path(fmt.Sprint("/book/page-", page)), nil, client.Persistent)
	}
}

func writesOneByOne(p *workloads.Process, ctx context.Context) {
	p.Client.Create(ctx, "/book", nil, client.Persistent)
	for page := 1; page <= pages; page++ {
		at(p, at3s+time.Duration(page-3)*200*time.Millisecond)
		for {
			_, _, err := p.Client.Create(ctx, client.Path(fmt.Sprint("/book/page-", page)), nil, client.Persistent)
			if err == nil || errors.Is(err, client.ErrNodeExists) { // it exists already: a reply was lost
				break
			}
			p.Sleep(ctx, 100*time.Millisecond)
		}
	}
}

// reader reads the book when the writer has finished.
func reader(p *workloads.Process, ctx context.Context) {
	at(p, 8*time.Second)
	p.Client.Sync(ctx, "/book")
	p.Client.Children(ctx, "/book")
}

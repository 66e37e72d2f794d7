package course

import (
	"context"
	"time"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads"
)

// outlived: an ephemeral node ends with its session, and that only some time after its owner.
func outlived() Lesson {
	death := fault.Clause{Kind: fault.Kill, Who: fault.Client(1), At: clock.Span(at3s), For: clock.Span(15 * time.Second)}
	return stage{ownerLives(), []fault.Clause{death}}.lesson(Lesson{
		Name:    "outlived",
		Choice:  "an ephemeral node remains until its session expires, because a silent client may only be partitioned",
		Instead: "close the session before the process ends; after a crash, only the timeout ends it",
		Rule:    ownerLivesRule,
	}, []actor{serverOfPages, balancer}, []actor{serverThatSaysGoodbye, balancer})
}

// serverOfPages crashes at three seconds; after its restart it has nothing left to do.
func serverOfPages(p *workloads.Process, ctx context.Context) {
	p.Client.Create(ctx, "/alive", []byte("10.0.0.7:80"), client.Ephemeral)
}

func serverThatSaysGoodbye(p *workloads.Process, ctx context.Context) {
	serverOfPages(p, ctx)
	at(p, at3s-200*time.Millisecond) // a planned shutdown
	p.Client.Close(ctx)
}

// balancer looks for a server to send its visitors to.
func balancer(p *workloads.Process, ctx context.Context) {
	for p.Now() < clock.Instant(10*time.Second) {
		p.Client.Exists(ctx, "/alive")
		p.Sleep(ctx, time.Second)
	}
}

// deposed: only the service can end a session, and who cannot reach it is not told.
func deposed() Lesson {
	alone := fault.Clause{Kind: fault.Cut, Who: fault.Client(1), At: clock.Span(at3s), For: clock.Span(10 * time.Second)}
	return stage{knows(), []fault.Clause{alone}}.lesson(Lesson{
		Name:    "deposed",
		Choice:  "the service expires a session, and its client learns of it only when it reconnects",
		Instead: "stop by the local clock, before the session can have expired",
		Rule:    knowsRule,
	}, []actor{leads(untilExpired), leads(untilExpired)}, []actor{leads(untilLost), leads(untilLost)})
}

// untilExpired waits until the client is notified that its session has expired.
func untilExpired(p *workloads.Process, ctx context.Context) {
	for s := p.Client.Session(); s.State() != client.Expired; s = p.Client.Session() {
		if s.Changed().Wait(ctx) != nil {
			return
		}
	}
}

// untilLost waits until the session may have ended.
func untilLost(p *workloads.Process, ctx context.Context) { p.Client.Session().Lost().Wait(ctx) }

// leads makes a client the leader as soon as there is none. It acts as the leader while until blocks.
func leads(until actor) actor {
	return func(p *workloads.Process, ctx context.Context) {
		p.Sleep(ctx, time.Duration(p.ID)*100*time.Millisecond) // client A is first
		elected := p.Began(history.Op{Kind: history.Acquire, Name: "/leader"})
		for {
			if _, _, err := p.Client.Create(ctx, "/leader", nil, client.Ephemeral); err == nil {
				break
			}
			if _, led, over, err := p.Client.ExistsW(ctx, "/leader"); err == nil && led {
				over.Wait(ctx)
			}
		}
		elected(history.OK, nil)
		ctx, done := p.WithTimeout(ctx, 12*time.Second)
		defer done()
		until(p, ctx)
		p.Began(history.Op{Kind: history.Release, Name: "/leader"})(history.OK, nil)
	}
}

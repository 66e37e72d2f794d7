package course

import (
	"context"
	"time"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads"
)

// staleRead: reads are answered by whichever server the client is connected to, which may be behind.
func staleRead() Lesson {
	late := fault.Clause{Kind: fault.Stall, Who: fault.Minority(), Stage: "commit", At: clock.Span(2800 * time.Millisecond), For: clock.Span(2 * time.Second)}
	return stage{fresh(), []fault.Clause{late}}.lesson(Lesson{
		Name:    "stale-read",
		Choice:  "each server answers reads from its own replica, which may be stale",
		Instead: "sync, and then read",
		Rule:    freshRule,
	}, []actor{sellerCalls, buyerLooks}, []actor{sellerCalls, buyerSyncs})
}

// sellerCalls changes the price, and then tells the buyer by telephone.
func sellerCalls(p *workloads.Process, ctx context.Context) {
	p.Client.Create(ctx, "/price", []byte("10 euros"), client.Persistent)
	at(p, at3s)
	p.Client.Set(ctx, "/price", []byte("12 euros"), client.AnyVersion)
}

func buyerLooks(p *workloads.Process, ctx context.Context) {
	at(p, theCall)
	p.Client.Get(ctx, "/price")
}

func buyerSyncs(p *workloads.Process, ctx context.Context) {
	at(p, theCall)
	if p.Client.Sync(ctx, "/price") == nil {
		p.Client.Get(ctx, "/price")
	}
}

// theCall is when the buyer hears that the price has changed.
const theCall = at3s + 500*time.Millisecond

// tornRead: a multi is one change, but two reads are two moments.
func tornRead() Lesson {
	return stage{moment(), nil}.lesson(Lesson{
		Name:    "torn-read",
		Choice:  "a multi changes several nodes at one instant, but two reads are two instants",
		Instead: "read them with one multi, too",
		Rule:    momentRule,
	}, []actor{bankMoves, auditorReads}, []actor{bankMoves, auditorReadsAtOnce})
}

// bankMoves moves money from one account to the other, all or nothing.
func bankMoves(p *workloads.Process, ctx context.Context) {
	p.Client.Multi(ctx, client.Create("/alice", []byte("100"), client.Persistent), client.Create("/bob", []byte("0"), client.Persistent))
	at(p, at3s)
	p.Client.Multi(ctx, client.Set("/alice", []byte("0"), client.AnyVersion), client.Set("/bob", []byte("100"), client.AnyVersion))
}

func auditorReads(p *workloads.Process, ctx context.Context) {
	at(p, at3s-100*time.Millisecond)
	p.Client.Get(ctx, "/alice")
	p.Sleep(ctx, 500*time.Millisecond) // the transfer happens meanwhile
	p.Client.Get(ctx, "/bob")
}

func auditorReadsAtOnce(p *workloads.Process, ctx context.Context) {
	at(p, at3s-100*time.Millisecond)
	p.Client.MultiRead(ctx, client.Get("/alice"), client.Get("/bob"))
	p.Sleep(ctx, 500*time.Millisecond)
	p.Client.MultiRead(ctx, client.Get("/alice"), client.Get("/bob"))
}

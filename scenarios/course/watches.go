package course

import (
	"context"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/workloads"
)

// missedValue: a watch tells that something has changed, once, and not what has happened since.
func missedValue() Lesson {
	return stage{eachValue(), nil}.lesson(Lesson{
		Name:    "missed-value",
		Choice:  "a watch reports one change; further changes before the next read are not reported",
		Instead: "store each value in its own node, and read all new ones",
		Rule:    eachValueRule,
	}, []actor{tickerSets, traderWatches}, []actor{tickerAdds, traderCatchesUp})
}

var prices = []string{"10", "99", "11", "closed"}

// bid is how long the trader needs for each price.
const bid = 50 * time.Millisecond

func tickerSets(p *workloads.Process, ctx context.Context) {
	p.Client.Create(ctx, "/price", []byte("opened"), client.Persistent)
	at(p, at3s)
	for _, price := range prices {
		p.Client.Set(ctx, "/price", []byte(price), client.AnyVersion)
	}
}

func traderWatches(p *workloads.Process, ctx context.Context) {
	at(p, at3s-time.Second)
	for {
		price, _, changed, err := p.Client.GetW(ctx, "/price")
		if err != nil || string(price) == "closed" {
			return
		}
		p.Sleep(ctx, bid) // it acts on the value that it read
		changed.Wait(ctx)
	}
}

func tickerAdds(p *workloads.Process, ctx context.Context) {
	p.Client.Create(ctx, "/prices", nil, client.Persistent)
	at(p, at3s)
	for _, price := range prices {
		p.Client.Create(ctx, "/prices/", []byte(price), client.PersistentSequential)
	}
}

func traderCatchesUp(p *workloads.Process, ctx context.Context) {
	at(p, at3s-time.Second)
	for read := 0; ; {
		names, _, changed, err := p.Client.ChildrenW(ctx, "/prices")
		if err != nil {
			return
		}
		slices.Sort(names) // in the order of their numbers
		for ; read < len(names); read++ {
			if price, _, err := p.Client.Get(ctx, client.Path("/prices/"+names[read])); err != nil || string(price) == "closed" {
				return
			}
			p.Sleep(ctx, bid)
		}
		changed.Wait(ctx)
	}
}

// herd: a watch can be left by many, and all of them are told.
func herd() Lesson {
	return stage{oneWakes(), nil}.lesson(Lesson{
		Name:    "herd",
		Choice:  "a change notifies every watcher, although only one can use it",
		Instead: "create a sequential node, and watch only its predecessor",
		Rule:    oneWakesRule,
	}, slices.Repeat([]actor{takesWhenFree}, 5), slices.Repeat([]actor{standsInLine}, 5))
}

// takesWhenFree waits for the only room. The node exists while the room is occupied.
func takesWhenFree(p *workloads.Process, ctx context.Context) {
	at(p, at3s)
	for {
		if _, _, err := p.Client.Create(ctx, "/room", nil, client.Ephemeral); err == nil {
			break
		}
		if _, taken, free, err := p.Client.ExistsW(ctx, "/room"); err == nil && taken {
			free.Wait(ctx)
		}
	}
	p.Sleep(ctx, 500*time.Millisecond)
	p.Client.Delete(ctx, "/room", client.AnyVersion)
}

func standsInLine(p *workloads.Process, ctx context.Context) {
	at(p, at3s-time.Second)
	p.Client.Create(ctx, "/line", nil, client.Persistent)
	at(p, at3s)
	mine, _, err := p.Client.Create(ctx, "/line/", nil, client.EphemeralSequential)
	if err != nil {
		return
	}
	for before := ahead(p, ctx, mine); before != ""; before = ahead(p, ctx, mine) {
		if _, there, gone, err := p.Client.ExistsW(ctx, before); err == nil && there {
			gone.Wait(ctx)
		}
	}
	p.Sleep(ctx, 500*time.Millisecond)
	p.Client.Delete(ctx, mine, client.AnyVersion)
}

// ahead returns the predecessor of a node in the queue, if it has one.
func ahead(p *workloads.Process, ctx context.Context, mine client.Path) client.Path {
	names, _, _ := p.Client.Children(ctx, "/line")
	slices.Sort(names)
	if place := slices.Index(names, mine.Base()); place > 0 {
		return client.Path("/line/" + names[place-1])
	}
	return ""
}

package deployment

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/callsites/goroutines"
	"github.com/zoobreak/zoobreak/sim/host/goclient"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

// The steps of a run for the clients of a Go test that are real processes. Without such clients they do nothing.

// HasGoClients reports whether there are any.
func (d *Deployment) HasGoClients() bool { return len(d.goClients) > 0 }

// goClientsHaveStarted reports whether all wait to begin their programs, or one has ended or connected before that.
func (d *Deployment) goClientsHaveStarted() bool {
	isStarting := func(g *goClient) bool { return !g.ready }
	isPast := func(g *goClient) bool { return g.guest.PastStartup() }
	return !slices.ContainsFunc(d.goClients, isStarting) || slices.ContainsFunc(d.goClients, isPast)
}

// greetGoClients ends the shared start-up.
func (d *Deployment) greetGoClients() {
	d.holdsGreetings = false
	for _, g := range d.goClients {
		g.greet()
	}
}

// askGoClients gives an order to each that has begun its program, and waits for their answers, up to a limit.
func (d *Deployment) askGoClients(o goclient.Order, limit time.Duration, hasAnswered func(*goClient) bool) (err error) {
	isDue := func(g *goClient) bool { return g.greeted && g.guest.Alive() && !hasAnswered(g) }
	for _, g := range d.goClients {
		if isDue(g) {
			g.order(o)
		}
	}
	for step := time.Millisecond; err == nil && limit > 0 && slices.ContainsFunc(d.goClients, isDue); step *= 2 {
		err = d.world.Pass(min(step, limit))
		limit -= step
	}
	return err
}

// CleanUpGoClients runs what they gave to t.Cleanup. Each cleanup has some patience.
func (d *Deployment) CleanUpGoClients(patience time.Duration) error {
	const overdueCleanups = 10 // the first has failed the test
	return d.askGoClients(goclient.Order{CleanUp: patience}, overdueCleanups*patience, func(g *goClient) bool { return g.cleanedUp })
}

// AskForGoroutines must precede each GoCensus.
func (d *Deployment) AskForGoroutines() error {
	const patience = 10 * time.Second // for a process in which other goroutines never rest
	for _, g := range d.goClients {
		g.census = nil
	}
	return d.askGoClients(goclient.Order{Census: true}, patience, func(g *goClient) bool { return g.census != nil })
}

// GoCensus returns what guest.Bubble.Census does for clients in a bubble.
func (d *Deployment) GoCensus() (all []history.Fact) {
	connections := goroutines.Census{At: d.now()}
	for _, g := range d.goClients {
		if !g.guest.Alive() {
			continue
		}
		for _, group := range g.goroutines() {
			all = append(all, history.Fact{Kind: history.Blocked, At: d.now(), Client: g.greeting.Index, Guest: &history.Guest{Group: group}})
		}
		g.dropClosed()
		for _, o := range g.outgoing {
			detail := history.Guest{ZooKeeper: record.IsZooKeeper(o.to), Group: &history.Group{Stack: o.stack}}
			connections.Add(history.LeftOpen, g.greeting.Index, detail, o.period)
		}
	}
	return append(all, connections.Facts...)
}

// goroutines has a program that has neither returned nor answered, which must not pass for one that has ended.
func (g *goClient) goroutines() []*history.Group {
	switch {
	case g.census != nil:
		return g.census.Groups
	case g.returned:
		return nil
	}
	return []*history.Group{{State: "running", Main: true, Count: 1, Periods: 1}}
}

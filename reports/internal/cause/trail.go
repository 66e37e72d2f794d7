package cause

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// moment is an event at the place where its process learned of it.
type moment struct {
	Event
	process  int
	position uint64 // 0 for a Call, which has none
	at       clock.Instant
}

func opMoment(op *history.Op, until uint64) moment {
	if op.Return == 0 || op.Return > until {
		return moment{Event{Op: op}, op.Client, op.Call, op.CallAt}
	}
	return moment{Event{Op: op}, op.Client, op.Return, op.ReturnAt}
}

func factMoment(f *history.Fact) moment { return moment{Event{Fact: f}, f.Client, f.Seq, f.At} }

func (m moment) compare(o moment) int {
	return cmp.Or(cmp.Compare(m.at, o.at), cmp.Compare(m.position, o.position))
}

// trails returns the requests, calls and watch events of each process up to a violation, in order.
func trails(log *history.Log, v Violation) map[int][]moment {
	var all []moment
	for i := range log.Ops {
		if op := &log.Ops[i]; op.Call <= v.Until && (op.Kind == history.Operation || op.Kind == history.Wire && op.Name != history.Handshake) && op.Path != ensembleConfig {
			all = append(all, opMoment(op, v.Until))
		}
	}
	for i := range log.Facts {
		if f := &log.Facts[i]; f.Seq <= v.Until && f.Kind == history.WatchFired {
			all = append(all, factMoment(f))
		}
	}
	for i := range v.Calls {
		if c := &v.Calls[i]; c.Sent < v.At || c.OneWay && c.Sent == v.At {
			all = append(all, moment{Event{Call: c}, c.From, 0, c.Sent}, moment{Event{Call: c}, c.To, 0, c.Sent})
		}
	}
	sorting.Stable(all, moment.compare)
	byProcess := map[int][]moment{}
	for _, m := range all {
		byProcess[m.process] = append(byProcess[m.process], m)
	}
	return byProcess
}

// requestsOf returns those of each process in the order of their calls.
func requestsOf(trails map[int][]moment) map[int][]*history.Op {
	sent := map[int][]*history.Op{}
	for _, p := range sorting.Keys(trails) {
		for _, m := range trails[p] {
			if m.Op != nil && m.Op.Kind == history.Wire && !isSetWatches(m.Op) {
				sent[p] = append(sent[p], m.Op)
			}
		}
		sorting.Func(sent[p], byCall)
	}
	return sent
}

func byCall(a, b *history.Op) int { return cmp.Compare(a.Call, b.Call) }

// trailBefore returns the events of a process before a moment.
func (c *chooser) trailBefore(end moment) []moment {
	trail := c.trails[end.process]
	n, _ := slices.BinarySearchFunc(trail, end, moment.compare)
	return trail[:n]
}

// ownTrail is trailBefore without the requests of other goroutines, and the events of their watches.
func (c *chooser) ownTrail(end moment) (own []moment) {
	g, watched := c.goroutines, map[string]bool{}
	stack := g.stackOf(end.Event)
	for _, m := range c.trailBefore(end) {
		if g.differ(stack, g.stackOf(m.Event)) || g.known(stack) && m.Fact != nil && !watched[string(m.Fact.Path)] {
			continue
		}
		if own = append(own, m); m.Op != nil && m.Op.Watches {
			watched[string(m.Op.Path)] = true
		}
	}
	return own
}

// addTrail adds the last events of a process before a moment. Those of the moment's own goroutine rank first, unless
// that goroutine leaves all requests to others.
func (c *chooser) addTrail(end moment, rank int) {
	g, own := c.goroutines, c.ownTrail(end)
	if slices.ContainsFunc(own, func(m moment) bool { return g.same(g.stackOf(end.Event), g.stackOf(m.Event)) }) {
		c.addLatest(own, rank)
		rank += 2
	}
	c.addLatest(c.trailBefore(end), rank)
}

// addLatest adds the last events of a trail, each with a worse rank. A loop counts once. An event that has nothing to do
// with the nodes of the violation ranks after those that have.
func (c *chooser) addLatest(trail []moment, rank int) {
	const searched = 60
	var taken []Event
	related, others := 0, 0
	for _, m := range slices.Backward(trail[max(0, len(trail)-searched):]) {
		switch concerns := c.concerns(m.Event); {
		case related == trailLength:
			return
		case slices.ContainsFunc(taken, m.repeats):
			continue
		case concerns:
			c.add(m.Event, rank+related)
			related++
		case others < trailLength/2:
			others++
			c.add(m.Event, rank+related+others+1)
		}
		taken = append(taken, m.Event)
	}
}

func (e Event) repeats(o Event) bool {
	switch {
	case e.Op != nil && o.Op != nil:
		a, b := e.Op, o.Op
		return a.Name == b.Name && a.Path == b.Path && a.Args == b.Args && a.Status == b.Status && a.Watches == b.Watches
	case e.Fact != nil && o.Fact != nil:
		return e.Fact.Path == o.Fact.Path
	}
	return e.Call != nil && o.Call != nil && e.Call.Request == o.Call.Request && e.Call.Reply == o.Call.Reply
}

func (e Event) lostReply() bool {
	return e.Op != nil && e.Op.Status == history.Unknown || e.Call != nil && !e.Call.OneWay && e.Call.Answered == clock.Never
}

// addLostReplies adds the last requests of a process that got no reply, each with its goroutine's next request, which shows
// how the program handled that. A suspect write counts as the last: a connection often takes many reads with it.
func (c *chooser) addLostReplies(process int) {
	trail, found := c.trails[process], 0
	suspect := slices.IndexFunc(trail, func(m moment) bool {
		return m.lostReply() && len(c.leads) > 0 && m.Op == c.leads[0].Request && m.Op != nil
	})
	if suspect >= 0 {
		c.addWithNext(trail[suspect:], c.involved[process])
		found++
	}
	for i, m := range slices.Backward(trail) {
		if !m.lostReply() || i == suspect || found == maxTroubles {
			continue
		}
		rank := c.involved[process] + 2*found
		if found++; !c.concerns(m.Event) {
			rank += 2
		}
		c.addWithNext(trail[i:], rank)
	}
}

// addWithNext adds the first event of a trail, and the next request of the same goroutine.
func (c *chooser) addWithNext(trail []moment, rank int) {
	g, first := c.goroutines, trail[0].Event
	c.add(first, rank)
	for _, m := range trail[1:] {
		if m.Fact == nil && !isSetWatches(m.Op) && !g.differ(g.stackOf(first), g.stackOf(m.Event)) {
			c.add(m.Event, rank+1)
			return
		}
	}
}

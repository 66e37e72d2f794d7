package causality

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/internal/actor"
	"github.com/zoobreak/zoobreak/reports/travel"
)

// Clock is a vector clock: of each host of an Order, how many of its events can have influenced something.
type Clock []int

// Order is every event of a finding, with its past. Without messages it knows of none between hosts.
type Order struct {
	Hosts  []string
	Events []travel.Moment
	Clocks []Clock // of each event, which is in its own past

	log  *history.Log
	host []int // of each event
}

// occurrence is something that changes what a host can know. What comes at an instant comes before what the
// host does then, and that before what it sends: the network tells instants to the microsecond only, and
// nothing arrives within the one in which it was sent.
type occurrence struct {
	micros int64
	kind   int
	nth    int // event or message
}

const (
	arrives = iota
	happens
	begins // what is told as one event, when it is over: what comes of it can be elsewhere before that
	leaves
)

// Of orders what happened.
func Of(f reports.Finding) *Order {
	o := &Order{Events: travel.Moments(f), log: f.Outcome.History}
	var all []occurrence
	for i, m := range f.Messages {
		all = append(all, occurrence{micros(m.Sent), leaves, i}, occurrence{micros(m.At), arrives, i})
		o.add(m.From)
		o.add(m.To)
	}
	asked := askedAt(f)
	for i, m := range o.Events {
		all = append(all, occurrence{micros(m.At), happens, i})
		if at, earlier := asked[m.Pos]; earlier {
			all = append(all, occurrence{micros(at), begins, i})
		}
		o.host = append(o.host, o.add(m.Host))
	}
	sorting.Stable(all, func(a, b occurrence) int { return cmp.Or(cmp.Compare(a.micros, b.micros), a.kind-b.kind) })
	o.run(f.Messages, all)
	return o
}

// askedAt returns, by the position at which each is told, when those operations were begun that are told once.
func askedAt(f reports.Finding) map[uint64]clock.Instant {
	asked := map[uint64]clock.Instant{}
	if f.Outcome.History == nil {
		return asked
	}
	for _, op := range f.Outcome.History.Ops {
		if op.Return == op.Call+1 && micros(op.CallAt) < micros(op.ReturnAt) {
			asked[op.Return] = op.CallAt
		}
	}
	return asked
}

func micros(at clock.Instant) int64 { return int64(at) / 1000 }

// add returns the number of a host.
func (o *Order) add(host string) int {
	if i := slices.Index(o.Hosts, host); i >= 0 {
		return i
	}
	o.Hosts = append(o.Hosts, host)
	return len(o.Hosts) - 1
}

// run goes through everything in the order of time, and gives each event what its host knows by then.
func (o *Order) run(messages []reports.Message, all []occurrence) {
	knows, carried := make([]Clock, len(o.Hosts)), make([]Clock, len(messages))
	for i := range knows {
		knows[i] = make(Clock, len(o.Hosts))
	}
	o.Clocks = make([]Clock, len(o.Events))
	begun := map[int]bool{}
	for _, x := range all {
		switch x.kind {
		case leaves:
			carried[x.nth] = slices.Clone(knows[o.add(messages[x.nth].From)])
		case arrives:
			knows[o.add(messages[x.nth].To)].learn(carried[x.nth])
		case begins:
			begun[x.nth] = true
			knows[o.host[x.nth]][o.host[x.nth]]++
		case happens:
			if !begun[x.nth] {
				knows[o.host[x.nth]][o.host[x.nth]]++
			}
			o.happen(x.nth, knows)
		}
	}
}

// happen gives an event its clock. A fault is part of what becomes of the hosts that it names; one that waits
// for something there hangs on what they did before.
func (o *Order) happen(event int, knows []Clock) {
	here := o.host[event]
	f := o.Events[event].Fact
	var concerned []int
	if o.Events[event].Place.Kind == actor.Faults {
		concerned = o.named(f.Fault)
	}
	for _, h := range concerned {
		if f.Kind == history.FaultOn && f.Fault.On != "" {
			knows[here].learn(knows[h])
		}
	}
	o.Clocks[event] = slices.Clone(knows[here])
	for _, h := range concerned {
		knows[h].learn(knows[here])
	}
}

func (c Clock) learn(of Clock) {
	for i := range of {
		c[i] = max(c[i], of[i])
	}
}

// named returns the hosts that a fault names, or all: it may say leader, or majority.
func (o *Order) named(fault *history.Fault) (all []int) {
	for _, host := range fault.Named() {
		if i := slices.Index(o.Hosts, actor.TargetName(o.log, host)); i >= 0 {
			all = append(all, i)
		}
	}
	for i := 0; len(all) == 0 && i < len(o.Hosts); i++ {
		all = append(all, i)
	}
	return all
}

// Before reports whether an event can have influenced another.
func (o *Order) Before(a, b int) bool {
	here := o.host[a]
	return a != b && o.Clocks[b][here] >= o.Clocks[a][here]
}

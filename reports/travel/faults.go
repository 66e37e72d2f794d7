package travel

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/internal/actor"
)

// Fault is a fault that fired, or the time after a partition in which its connections stayed silent.
type Fault struct {
	Name    string        // short, with the host that it hit in place of a selector
	On, Off *history.Fact // Off is nil if it lasts to the end of the run
	Hit     []actor.Actor

	key string // its name in a State, which no other fault has at the same time
}

const backoff = "TCP waits to retransmit"

// FaultsOf returns the faults of a history in the order in which they began. One without an end of its own ends when
// all faults do.
func FaultsOf(log *history.Log) (all []Fault) {
	healing := slices.IndexFunc(log.Facts, func(f history.Fact) bool { return f.Kind == history.Healed })
	for _, s := range log.FaultSpans() {
		if s.On.Fault.Is("stop") { // its parts say what it does
			continue
		}
		if s.Off == nil && healing >= 0 && log.Facts[healing].Seq > s.On.Seq {
			s.Off = &log.Facts[healing]
		}
		all = append(all, Fault{Name: faultName(log, s.On), On: s.On, Off: s.Off, Hit: hitBy(s.On), key: freeKey(log, s.On, all)})
	}
	all = append(all, backoffs(log.Facts)...)
	sorting.Stable(all, func(a, b Fault) int { return cmp.Compare(a.On.Seq, b.On.Seq) })
	return all
}

func faultName(log *history.Log, on *history.Fact) string {
	resolved := reports.Resolved(on)
	name := actor.NamedFault(log, resolved).Short()
	if on.Fault.Who.Kind == "leader" && resolved.Who != on.Fault.Who {
		name += " (the leader)"
	}
	return name
}

// freeKey numbers a fault that begins while an equal one is active.
func freeKey(log *history.Log, on *history.Fact, earlier []Fault) string {
	whole := actor.NamedFault(log, on.Fault).String()
	key := whole
	taken := func(f Fault) bool { return f.key == key && (f.Off == nil || f.Off.Seq > on.Seq) }
	for n := 2; slices.ContainsFunc(earlier, taken); n++ {
		key = fmt.Sprintf("%s (%d)", whole, n)
	}
	return key
}

// backoffs explain why a partition lasted beyond its end.
func backoffs(facts []history.Fact) (all []Fault) {
	for i := range facts {
		silent := len(all) > 0 && all[len(all)-1].Off == nil
		switch f := &facts[i]; {
		case f.Kind == history.BackoffBegan && !silent:
			all = append(all, Fault{Name: backoff, On: f, key: backoff})
		case f.Kind == history.BackoffEnded && silent:
			all[len(all)-1].Off = f
		}
	}
	return all
}

// hitBy returns the hosts that a fault names, or else those that it chose.
func hitBy(on *history.Fact) (all []actor.Actor) {
	for _, t := range on.Fault.Named() {
		if t.Kind == "server" {
			all = append(all, actor.ServerNumber(t.Index))
		} else {
			all = append(all, actor.Process(t.Index))
		}
	}
	if len(all) > 0 || on.Hosts == nil {
		return all
	}
	for _, n := range on.Hosts.Servers {
		all = append(all, actor.ServerNumber(n))
	}
	for _, n := range on.Hosts.Clients {
		all = append(all, actor.Process(n))
	}
	return all
}

// faultsByFact returns the faults that begin or end with each fact.
func faultsByFact(log *history.Log) map[*history.Fact][]*Fault {
	all, by := FaultsOf(log), map[*history.Fact][]*Fault{}
	for i := range all {
		f := &all[i]
		by[f.On] = append(by[f.On], f)
		if f.Off != nil {
			by[f.Off] = append(by[f.Off], f)
		}
	}
	return by
}

// showFaults records the faults that begin or end with a fact.
func (t *traveller) showFaults(at *history.Fact) {
	for _, f := range t.faults[at] {
		if f.On != at {
			t.set(faults, f.key, "")
			continue
		}
		t.change(Change{Owner: faults, What: f.key, Now: "since " + at.At.String(), State: actor.FaultActive, Fault: f})
	}
}

package patterns

import "github.com/zoobreak/zoobreak/sim/fault"

var needsClientPauses = Need{"`pauses`", func(s *System) bool { return s.PausesClients }}

var pausedHolder = thoroughPattern("paused-holder",
	"A client that has just declared a lock or leadership is paused for longer than its session.",
	oneIn(10), pauseHolder, needsEnsembleClients, needsClientPauses).aimedByFirstRun(func(o Observation) bool { return o.Holders })

// pauseHolder reaches a hold of milliseconds, which a pause at a random time misses. It has its own run, because the rivals
// must be healthy to take over.
func pauseHolder(d *Draft) {
	c := fault.Clause{Kind: fault.Pause, Who: fault.It(), On: fault.OnAcquire, Nth: 1, For: d.drawer().pastSession(), Scaled: true}
	if d.Turn%2 == 1 {
		c.Nth += d.drawer().nth(3)
	}
	d.Add(c)
	d.Duration += c.For
}

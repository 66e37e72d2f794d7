package hashicorpraft

import (
	"math/rand/v2"
	"sync/atomic"
	"testing"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/registers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/workloads"
	"github.com/zoobreak/zoobreak/zootest"
)

const (
	servers  = 3 // the first programs; the others are clients
	programs = 5
	duration = 5 * time.Second // with faults
	recovery = 6 * time.Second // without, at most
)

// common is what outlives the programs of a run.
type common struct {
	disks  [servers]disk
	served atomic.Int64 // operations since all faults are over
}

// over reports whether the cluster has shown that it works again, or has had its time to.
func over(p *zootest.Process) bool {
	return zootest.Shared[common](p).served.Load() >= 6 || p.Elapsed() >= duration+recovery
}

// cluster is the world. It has a ZooKeeper, too, which nobody uses.
func cluster(local bool) *scenarios.Scenario {
	s := scenarios.Guests("", 1, programs, 4*time.Second, duration, func(p *guest.Process, _ []workloads.Op) {
		hosts := p.Hosts()[:servers]
		for i, host := range hosts {
			if p.Host() == host {
				serve(&server{p: p, members: hosts, disk: zootest.Shared[common](p).disks[i].mount(), local: local})
				return
			}
		}
		use(&client{p: p, servers: hosts, spread: local})
	})
	s.Faults.Max, s.MinOps, s.Settle = 0, 20, recovery
	s.Checkers = []checkers.Checker{registers.Model(), recovers()}
	if guest.Exact {
		s.Faults.Acquires, s.Faults.Clients, s.Faults.Session = false, servers, time.Second // of servers, around the time of an election
		s.KillGuests()
		s.SkewGuests()
	}
	return s
}

// serve shuts the server down once in half of all runs.
func serve(s *server) {
	if s.p.Seed().Of("restarts").Chance(1, 2) {
		at := time.Duration(1000+s.p.Seed().Of("at").Below(3500)) * time.Millisecond
		liveUntil(s, func() bool { return s.p.Elapsed() >= at })
	}
	liveUntil(s, func() bool { return over(s.p) })
}

func liveUntil(s *server, enough func() bool) {
	if enough() {
		return
	}
	done := make(chan struct{})
	go func() {
		defer close(done)
		for !enough() {
			time.Sleep(100 * time.Millisecond)
		}
	}()
	if err := s.live(done); err != nil {
		panic(err)
	}
}

func use(c *client) {
	for n := 0; !over(c.p); n++ {
		if healed := !c.p.Running(); c.do(n) && healed {
			zootest.Shared[common](c.p).served.Add(1)
		}
		time.Sleep(40 * time.Millisecond)
	}
	c.move()
}

// recovers judges that the cluster works again when all faults are over.
func recovers() checkers.Checker {
	rule := checkers.Rule{ID: "RAFT-recovers", Checker: "recovers", Class: outcome.Bug, Severity: checkers.Progress, Threat: "fault before healing",
		Quote: "When all faults are over, a leader is elected, and writes succeed."}
	return checkers.New("recovers", []checkers.Rule{rule}, func(e *checkers.Evidence, r *checkers.Result) {
		healed, succeeded := uint64(checkers.Endless), false
		for i := range e.Facts {
			switch f := &e.Facts[i]; f.Kind {
			case history.Healed:
				healed = f.Seq
			case history.FaultOn:
				r.Threat(rule.Threat, 1)
			}
		}
		for i := range e.Ops {
			if op := &e.Ops[i]; op.Client > servers && op.Call > healed {
				r.Examined(1)
				succeeded = succeeded || op.Status == history.OK
			}
		}
		if !succeeded && healed != checkers.Endless {
			r.Find(rule.ID, "no operation succeeds", outcome.Bug, []uint64{healed}, "no operation succeeded in %v without faults", recovery)
		}
	})
}

// faults are of the network, and in tier B processes also stand still. There cluster adds deaths and wrong clocks.
func faults(r *rand.Rand) (all []fault.Clause) {
	kinds := []fault.Kind{fault.Isolate, fault.Cut, fault.OneWay, fault.SlowLink, fault.Reset, fault.Scatter}
	if guest.Exact {
		kinds = append(kinds, fault.Pause)
	}
	for range 1 + r.IntN(6) {
		c := fault.Clause{Kind: kinds[r.IntN(len(kinds))], Who: fault.Client(1 + r.IntN(programs))}
		c.At = clock.Span(time.Duration(600+r.IntN(4000)) * time.Millisecond)
		if c.Kind != fault.Reset {
			c.For = clock.Span(time.Duration(50+r.IntN(1500)) * time.Millisecond)
		}
		switch c.Kind {
		case fault.SlowLink:
			c.Extra = clock.Span(time.Duration(10+r.IntN(300)) * time.Millisecond)
		case fault.Scatter:
			c.Who = fault.Servers()
		case fault.Cut:
			a := 1 + r.IntN(servers)
			c.Who = fault.Between(fault.End{Kind: "client", Index: a}, fault.End{Kind: "client", Index: a%servers + 1})
		}
		all = append(all, c)
	}
	return all
}

func TestARegisterOnRaft(t *testing.T) {
	zootest.HuntScenario(t, cluster(false), zootest.Faults(faults))
}

// What a server has applied is not all that was answered elsewhere.
func TestReadingTheLocalCopy(t *testing.T) {
	zootest.HuntScenario(t, cluster(true), zootest.Faults(faults), zootest.Expect("LIN-register: register.read"))
}

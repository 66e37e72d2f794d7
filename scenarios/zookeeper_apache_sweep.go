package scenarios

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/scenarios/apachezk"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/wire"
	"github.com/zoobreak/zoobreak/workloads"
)

// ApacheSweep returns the scenario "apache-sweep". It is Apache with faults that were written from no bug report, more
// workloads, purging, and ensembles that reconfigure, have observers, become read-only or are upgraded.
func ApacheSweep() (*Scenario, error) {
	s := apacheSweepOnBuiltIn()
	err := s.OnApache()
	s.Service.hooks, s.Fix = apacheHooks{release: apachezk.Release(), sweep: true}, nil // it draws only what they can do
	return s, err
}

func apacheSweepOnBuiltIn() *Scenario {
	s := apacheOnBuiltIn()
	s.Name, s.Summary = "apache-sweep", "unmodified servers of Apache ZooKeeper, with faults at any step of an election, a synchronization, a snapshot or a reconfiguration (needs Java and ZooKeeper)"
	s.DrawSettings, s.variant, s.Troubles = drawSweepSettings, drawSweepVariant, drawWith(patterns.Sweep)
	calls, writers := s.workloadOf(&Plan{Workload: "calls"}), s.workloadOf(&Plan{Workload: "writers"})
	writers.Draw = withReconfigs(writers.Draw)
	s.Workloads = append(s.Workloads,
		Workload{Name: "watchers", Use: calls.Use, Draw: ofEachClient(workloads.DrawWatching)},
		Workload{Name: "api", Draw: drawAffordableAPI, Use: func(s *Scenario, _ *Plan) { s.Program, s.Partial = workloads.API(), true }},
	)
	return s
}

// drawSweepSettings makes snapshots and synchronization from log files common, so that faults meet them.
func drawSweepSettings(_ *Scenario, key rng.Key, p *Plan) {
	if key.Of("snapshots").Chance(1, 2) {
		p.Knobs.SnapshotEvery = int(key.Of("every").Between(2, 12))
	}
	if key.Of("log").Chance(1, 3) {
		p.Knobs.CommitLog = int(key.Of("kept").Between(1, 8))
	}
	if key.Of("containers").Chance(1, 2) {
		p.Knobs.ContainerCheck = workloads.AnyOrder(key.Of("check"), 200*time.Millisecond, 2*time.Second)
	}
}

// drawSweepVariant gives most plans an ensemble that reconfigures, has observers, becomes read-only, has short sessions or is upgraded.
func drawSweepVariant(key rng.Key, p *Plan) {
	short, local := key.Of("short sessions").Chance(1, 4), key.Of("local sessions").Chance(1, 4)
	switch n := key.Below(16); {
	case n < 6:
		others := rng.Pick(key.Of("others"), [2]int{1, 0}, [2]int{1, 0}, [2]int{2, 0}, [2]int{0, 1}, [2]int{1, 1})
		p.Spares, p.Observers = others[0], others[1]
		p.Workload, p.Modes.Reconfig, p.Modes.SkipACL = "writers", true, true // writers have no credentials
	case n < 9:
		p.Observers = int(key.Of("observers").Between(1, 2))
	case n < 11:
		p.Modes.ReadOnly, local = true, true // a read-only server has no other sessions
	case n < 13:
		short = true
	case n < 14 && apachezk.DebianRelease() == string(wire.Version38):
		p.Modes.ZooKeeper, p.Previous = wire.Version38, true
	default:
		return
	}
	p.Servers += p.Spares + p.Observers
	p.Modes.LocalSessions, p.Modes.UpgradeSessions = local, local
	if short {
		p.Session = clock.Span(patterns.ShortSession)
	}
}

func (m Modes) admitToSweep() error {
	switch debian := apachezk.DebianRelease; {
	case m != Modes{ReadOnly: m.ReadOnly, LocalSessions: m.LocalSessions, UpgradeSessions: m.UpgradeSessions, Reconfig: m.Reconfig, SkipACL: m.SkipACL, ZooKeeper: m.ZooKeeper}:
		return errors.New("modes: Apache's servers have only read_only, local_sessions, upgrade_sessions, reconfig, skip_acl and zookeeper")
	case m.ZooKeeper != "" && string(m.ZooKeeper) != debian():
		return fmt.Errorf("modes.zookeeper: the servers begin with %s, and Debian's package zookeeper of that release is not installed", m.ZooKeeper)
	}
	return nil
}

func withReconfigs(draw func(rng.Key, *Plan) []workloads.Op) func(rng.Key, *Plan) []workloads.Op {
	return func(key rng.Key, p *Plan) []workloads.Op {
		about := p.ForPatterns()
		if about.Ops = draw(key, p); !p.Modes.Reconfig {
			return about.Ops
		}
		return patterns.WithReconfigs(key.Of("reconfigs"), about, p.Clients)
	}
}

// drawAffordableAPI leaves out the call that sets thousands of watches, and reconfiguration, which needs a superuser.
func drawAffordableAPI(key rng.Key, p *Plan) []workloads.Op {
	return slices.DeleteFunc(workloads.DrawAPI(key, p.Clients, time.Duration(p.Duration)*7/10), func(op workloads.Op) bool {
		return op.Do == "api.watch-many" || op.Do == "api.reconfig"
	})
}

package spec

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/fault/defaults"
	"github.com/zoobreak/zoobreak/wire"
)

// ensembleWorld returns the world of programs that are clients of the built-in servers.
func (f *File) ensembleWorld(clients []scenarios.Role, duration time.Duration) *scenarios.Scenario {
	n, session := 0, cmp.Or(span(f.Session), defaults.Session)
	for _, r := range clients {
		n += r.Count
	}
	s := scenarios.Guests("", cmp.Or(f.Servers, defaultEnsemble), n, session, duration, nil)
	s.Roles, s.Production = clients, f.Faults.Kinds == nil
	s.Settle = max(s.Settle, 2*session+4*time.Second)
	return s
}

// writes returns the nodes that the background writer changes.
func (f *File) writes() (all []scenarios.Write) {
	for _, path := range f.Writes {
		all = append(all, scenarios.Write{Path: wire.Path(path)})
	}
	for _, path := range f.WritesChildren {
		all = append(all, scenarios.Write{Path: wire.Path(path), Children: true})
	}
	return all
}

func (f *File) writesFlaw() (path string, err error) {
	for _, l := range []struct {
		field string
		paths []string
	}{{"writes", f.Writes}, {"writes_children", f.WritesChildren}} {
		for i, p := range l.paths {
			if err := wire.Path(p).Validate(); err != nil {
				return fmt.Sprintf("%s[%d]", l.field, i), err
			}
		}
	}
	return "", nil
}

// policies returns those with the names.
func policies(names []string) (all []client.Policy) {
	for _, name := range names {
		p, _ := client.ParsePolicy(name) // the name has been validated
		all = append(all, p)
	}
	return all
}

func policyNames() (names []string) {
	for _, p := range client.Policies() {
		names = append(names, p.Name)
	}
	return names
}

const defaultEnsemble = 3

// ensemble is how many servers of ZooKeeper run beside the user's. True means the default.
type ensemble int

func (e *ensemble) UnmarshalJSON(b []byte) error {
	n, known := map[string]ensemble{"false": 0, "true": defaultEnsemble, "1": 1, "3": 3, "5": 5}[string(b)]
	if *e = n; !known {
		return errors.New("it must be true, or the number of its servers: 1, 3 or 5")
	}
	return nil
}

// ensembleSize returns how many servers of ZooKeeper run beside the user's.
func (f *File) ensembleSize() int {
	needed := slices.ContainsFunc(f.Roles, func(r role) bool { return slices.Contains(r.DependsOn, deploy.ZooKeeper) })
	if f.ZooKeeper == 0 && needed && f.hasServers() && !f.hasRole(deploy.ZooKeeper) {
		return defaultEnsemble
	}
	return int(f.ZooKeeper)
}

// limitSessions makes the file's limits hold in its saved plans too. Drawing a plan has already refused invalid ones.
func (f *File) limitSessions(s *scenarios.Scenario) {
	if k := f.Fixed.Knobs; k.MaxSessionStep == 0 {
		_ = scenarios.LimitSessions(s, span(k.MinSession), span(k.MaxSession)) // without ZooKeeper, each run warns of the knob
	}
}

// upgradingSessions lets the local sessions that a plan draws own ephemeral nodes, as nearly every program needs.
func (f *File) upgradingSessions(before func(*scenarios.Plan)) func(*scenarios.Plan) {
	if len(f.Roles) == 0 || !slices.Contains(f.Varies, "modes") {
		return before
	}
	return func(p *scenarios.Plan) {
		if before != nil {
			before(p)
		}
		if !engine.For(p.Engine).IgnoredSettings { // the training plans of earlier engines must stay as they are
			p.Modes.UpgradeSessions = p.Modes.LocalSessions
		}
	}
}

// addEnsemble puts n built-in servers of ZooKeeper before those of the service.
func addEnsemble(service *scenarios.Service, n int) {
	boot := scenarios.ZooKeeper().Server
	service.Roles = slices.Insert(service.Roles, 0, scenarios.Role{Name: deploy.ZooKeeper, Count: n})
	service.Server = func(w scenarios.World, id int) sim.Boot {
		w.Servers = w.Servers[:n]
		if w.MaxSessions == nil {
			w.MaxSessions = slices.Repeat([]clock.Span{clock.Span(deploy.MaxSession)}, n)
		}
		w.Marks = nil // the ensemble is not under test
		return boot(w, id)
	}
}

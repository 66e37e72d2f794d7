package library

import (
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/catalogue"
	"github.com/zoobreak/zoobreak/scenarios/course"
	"github.com/zoobreak/zoobreak/scenarios/register"
	"github.com/zoobreak/zoobreak/workloads/guest"
)

// Main is the scenarios that are about the service, the whole API of the client and of the recipes, and the lock of a library.
func Main() []*scenarios.Scenario {
	servers, lock, raw := scenarios.Servers(), scenarios.Lock(guest.Lock), scenarios.Wire()
	all := []*scenarios.Scenario{lock, lock.WithoutFaults(), lockWithPauses(), lockWithCrashes(), servers, servers.WithoutFaults(), Handovers(), Damage(), Observers()}
	for _, voters := range []int{1, 5} {
		all = append(all, scenarios.Ensemble(fmt.Sprint("servers-", voters), voters, 0), scenarios.Ensemble(fmt.Sprint("observers-", voters), voters, 2))
	}
	all = slices.Concat(all, General(), catalogue.API(), Phases(), Overloads())
	return append(all, ServersCore(), scenarios.Reconfig(), WireReconfig(), raw, raw.WithoutFaults(), Edges(), scenarios.Calls(), register.Scenario())
}

// lockWithPauses is the lock, under what breaks locks in practice.
func lockWithPauses() *scenarios.Scenario {
	s := scenarios.Lock(guest.Lock)
	s.Name, s.Summary = "lock-pauses", s.Summary+"; the clients are also paused (needs the deterministic runtime)"
	s.PauseGuests()
	return s
}

// lockWithCrashes is the lock, on machines that are no better than those of the servers.
func lockWithCrashes() *scenarios.Scenario {
	s := scenarios.Lock(guest.Lock)
	s.Name, s.Summary = "lock-crashes", s.Summary+"; the clients also crash and have wrong clocks (needs the deterministic runtime)"
	s.KillGuests()
	s.SkewGuests()
	return s
}

// All is every built-in scenario: also those of recipes, of mistakes and of the course.
func All() []*scenarios.Scenario { return slices.Concat(Main(), catalogue.All(), course.All()) }

// Find returns the scenario of that name, and fails, for who asks in a program of their own, if there is none.
func Find(name string) *scenarios.Scenario {
	var names []string
	for _, s := range All() {
		if s.Name == name {
			return s
		}
		names = append(names, s.Name)
	}
	panic(fmt.Sprintf("library: no scenario is called %q; there are %s", name, strings.Join(names, ", ")))
}

package scenarios

import (
	"slices"

	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// A test builds its scenario before it knows on which runtime its workers will run, and so builds it with all faults.

// processFaults are those that only controlled servers get.
var processFaults = []fault.Kind{fault.Kill, fault.Restart, fault.PowerLoss, fault.Pause}

// Uncontrolled is what a scenario has lost because its Go functions run on the stock runtime.
type Uncontrolled struct {
	Modes   []string // that it had asked for
	Servers bool     // they are neither killed nor paused
}

// LeaveOutControl removes the faults that the runtime of a scenario's Go functions cannot do to them.
func LeaveOutControl(s *Scenario) (lost Uncontrolled) {
	kind := s.systemKind()
	missing := settings.ControlledClients.If(!kind.clients.Controlled()) | settings.ControlledServers.If(!kind.servers.Controlled())
	for _, mode := range settings.Modes {
		if s.Settings.Has(mode.Name) && mode.Needs&missing != 0 {
			lost.Modes = append(lost.Modes, mode.Name)
			s.Settings.With = slices.DeleteFunc(slices.Clone(s.Settings.With), func(name string) bool { return name == mode.Name })
			s.removeMode(mode.Name)
			s.Faults.Kinds = withoutKinds(s.Faults.Kinds, mode.Kinds)
		}
	}
	if s.assumesControl && !kind.servers.Controlled() {
		kinds := withoutKinds(s.Faults.Kinds, processFaults)
		lost.Servers = len(kinds) < len(s.Faults.Kinds)
		if lost.Servers && len(kinds) == 0 {
			kinds = []fault.Kind{fault.Isolate}
		}
		s.Faults.Kinds, s.Faults.Points = kinds, nil
	}
	s.assumesControl = false
	return lost
}

func withoutKinds(all, left []fault.Kind) []fault.Kind {
	return slices.DeleteFunc(slices.Clone(all), func(k fault.Kind) bool { return slices.Contains(left, k) })
}

// onItsRuntime returns the scenario that draws, for one that no test has adapted.
func (s *Scenario) onItsRuntime() *Scenario {
	if !s.assumesControl || !s.HasInProcessGuests() {
		return s
	}
	own := *s
	LeaveOutControl(&own)
	return &own
}

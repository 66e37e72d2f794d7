package scenarios

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Apply changes a scenario as its settings say. It may be called again with more of them. It leaves out those that affect
// only the hunt, and those of the shape, from which the front end has built the scenario.
func Apply(s *Scenario, x settings.Resolved) error {
	before := s.Settings
	s.Settings = x
	for _, mode := range settings.Modes {
		if x.Has(mode.Name) && !before.Has(mode.Name) {
			s.addMode(mode)
		} else if before.Has(mode.Name) && !x.Has(mode.Name) && x.Omits(mode.Name) {
			s.removeMode(mode.Name)
		}
	}
	for _, kind := range x.OmittedKinds() {
		s.Without(kind)
	}
	if x.Expect != "" {
		s.Expected = verdict.Pattern(x.Expect).Selects
	}
	if s.System != nil {
		system := *s.System // several tests may share the original
		system.Packages, system.TimeLimit, system.StartupCrashes = x.Packages, x.TimeLimit, x.Has(settings.StartupCrashes)
		s.System = &system
	}
	if onApache := x.Apache || s.systemKind().apache != nil; x.ZooKeeperVersion != "" && !onApache {
		s.UseZooKeeper(x.ZooKeeperVersion)
	}
	if x.NoFaults {
		RemoveFaults(s)
	}
	if err := LimitSessions(s, x.MinSession, x.MaxSession); err != nil {
		return fmt.Errorf("min-session and max-session: %w", err)
	}
	return nil
}

func (s *Scenario) addMode(mode settings.Mode) {
	s.Faults.Kinds = append(slices.Clip(s.Faults.Kinds), mode.Kinds...)
	switch mode.Name {
	case settings.Pauses:
		s.PauseGuests()
	case settings.Kills:
		s.KillGuests()
	case settings.Clocks:
		s.SkewGuests()
	case settings.Slowness:
		s.SlowGuests()
	case settings.Moves:
		s.AddStory(patterns.Moves(s.Faults))
	case settings.DataLoss:
		s.AddStory(patterns.DataLoss(s.Faults))
	case settings.DiskDamage:
		service := *s.Service
		service.Survives = fault.AnyMinority
		s.Service = &service
	}
}

// Begin gives a new scenario the settings from which it was built. The limits of sessions, which alone can fail, wait for Apply.
func Begin(s *Scenario, built settings.Settings) {
	built.MinSession, built.MaxSession = 0, 0
	_ = Apply(s, settings.Resolved{Settings: built})
}

// Facts returns the needs of settings that the scenario meets.
func Facts(s *Scenario) settings.Needs {
	kind := s.systemKind()
	return settings.Servers.If(s.Servers > 0) |
		settings.ZooKeeper.If(s.hasZooKeeper()) |
		settings.OnlyZooKeeper.If(s.hasZooKeeper() && !kind.guestServers) |
		settings.Replaceable.If(kind.apache != nil || s.System.Ensemble() > 0 || s.fitsApache() == nil) |
		settings.OwnServers.If(kind.guestServers) |
		settings.Probe.If(s.System != nil && s.service().ProbeCommand != nil) |
		settings.RealProcesses.If(s.System != nil) |
		settings.Finishing.If(s.System != nil && len(s.finishingRoles()) > 0) |
		settings.ControlledClients.If(s.Clients > 0 && kind.clients.Controlled()) |
		settings.ControlledServers.If(kind.servers.Controlled())
}

// StoredSettings returns the value of outcome.Outcome.Settings. It is nil for a built-in scenario as it is.
func (s *Scenario) StoredSettings() map[string]string {
	if stored := s.Settings.Stored(); len(stored) > 0 || s.Settings.Facts&settings.OwnTest != 0 {
		return stored
	}
	return nil
}

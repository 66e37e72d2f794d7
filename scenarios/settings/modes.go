package settings

import (
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/defaults"
)

// The modes, which are the values of Settings.With.
const (
	Thorough       = "thorough"
	Threads        = "threads"
	LostReplies    = "lost-replies"
	Pauses         = "pauses"
	Kills          = "kills"
	Clocks         = "clocks"
	Slowness       = "slowness"
	Moves          = "moves"
	DataLoss       = "data-loss"
	ServerClocks   = "server-clocks"
	StartupCrashes = "startup-crashes"
	DiskDamage     = "disk-damage"
	DiskErrors     = "disk-errors"
	Surge          = "surge"
)

// Mode is a group of faults that a test can ask for.
type Mode struct {
	Name  string
	Needs Needs
	Kinds []fault.Kind // that it adds to the scenario's
	// Verdict says that its faults fire only with the mode, also in a saved plan. So findings store it.
	Verdict bool
	// Default says that strong seeds have it unasked. The setting without then takes its name.
	Default bool
	// ForSomeRoles says that some roles have it unasked, so that without takes its name too.
	ForSomeRoles bool
}

// canBeOmitted reports whether the setting without takes the name of the mode.
func (m Mode) canBeOmitted() bool { return m.Default || m.ForSomeRoles }

const ofClients = Programs | Servers | ControlledClients

// Modes are in the order in which they are applied, on which plans depend.
var Modes = []Mode{
	{Name: Thorough, Needs: Programs, Default: true},
	{Name: Threads, Needs: Programs},
	{Name: Pauses, Needs: ofClients, Default: true},
	{Name: Kills, Needs: ofClients, Default: true},
	{Name: Clocks, Needs: ofClients},
	{Name: Slowness, Needs: ofClients},
	{Name: Moves, Needs: Programs | Servers | OnlyZooKeeper},
	{Name: DataLoss, Needs: Programs | Servers | OnlyZooKeeper},
	{Name: ServerClocks, Needs: Programs | OwnServers | ControlledServers, Kinds: defaults.ClockKinds},
	{Name: StartupCrashes, Needs: Programs | OwnServers | Probe},
	{Name: DiskDamage, Needs: Programs | OwnServers, Kinds: defaults.DamageKinds, Verdict: true},
	{Name: DiskErrors, Needs: Programs | OwnServers, Kinds: defaults.DiskErrorKinds},
	{Name: LostReplies, Needs: Programs | Existing},
	{Name: Surge, Needs: Programs | RealProcesses, ForSomeRoles: true},
}

// ModeNames returns the names of all modes.
func ModeNames() (all []string) {
	for _, m := range Modes {
		all = append(all, m.Name)
	}
	return all
}

// ModeOf returns the mode with a name, or the zero value.
func ModeOf(name string) Mode {
	if i := slices.Index(ModeNames(), name); i >= 0 {
		return Modes[i]
	}
	return Mode{}
}

// CheckMode returns an error if no mode has the name.
func CheckMode(name string) error {
	if ModeOf(name).Name == "" {
		return fmt.Errorf("%q is not among %s%s", name, strings.Join(ModeNames(), ", "), suggestion(name, ModeNames()))
	}
	return nil
}

func needsOfMode(name string) Needs { return ModeOf(name).Needs }

// Has reports whether a mode is on.
func (s Settings) Has(mode string) bool { return slices.Contains(s.With, mode) }

// AddIf turns a mode on if the condition holds.
func (s *Settings) AddIf(condition bool, mode string) {
	if condition {
		add(&s.With, mode)
	}
}

// Remove turns modes off. It leaves copies of the settings as they are.
func (s *Settings) Remove(modes ...string) {
	s.With = slices.DeleteFunc(slices.Clone(s.With), func(mode string) bool { return slices.Contains(modes, mode) })
}

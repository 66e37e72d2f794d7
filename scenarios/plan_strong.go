package scenarios

import (
	"slices"

	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/scenarios/faults/planner"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/defaults"
)

// A strong seed has the default modes of faults, besides those that the test has asked for. A short seed has only the latter.

// IsStrong reports whether a seed of the scenario is strong. That depends only on its number and on the test's settings.
func IsStrong(s *Scenario, seed uint64) bool {
	return HasStrongSeeds(s) && s.hasStrongNumber(seed)
}

func (s *Scenario) hasStrongNumber(seed uint64) bool {
	isEarlyInGo := s.Settings.Facts&settings.GoProgram != 0 && defaults.IsStrongGoSeed(seed)
	return s.isThorough() || isEarlyInGo || defaults.IsStrongSeed(seed)
}

// HasStrongSeeds reports whether the first seeds are strong. It is false for a test that has turned off all default modes, even
// if it asks for some of them again.
func HasStrongSeeds(s *Scenario) bool { return s.keepsADefaultMode() && s.takesDefaultModes() }

func (s *Scenario) keepsADefaultMode() bool {
	return slices.ContainsFunc(settings.Modes, func(m settings.Mode) bool { return m.Default && !s.Settings.Omits(m.Name) })
}

// takesDefaultModes is false for built-in scenarios, for a test that has chosen its kinds of faults, and for programs that
// must finish, which a restart would begin again.
func (s *Scenario) takesDefaultModes() bool {
	return s.hasDefaultFaults() && (s.System == nil || len(s.finishingRoles()) == 0)
}

func (s *Scenario) hasDefaultFaults() bool {
	return s.Settings.Facts&settings.OwnTest != 0 && s.unknownGuests && s.Production && s.Faults.Max > 0
}

// asksFor reports whether the test itself has turned a mode on.
func (s *Scenario) asksFor(mode string) bool {
	return s.Settings.Has(mode) || mode == settings.Kills && s.killsGuests
}

// addsByDefault reports whether strong seeds have a mode that the test has not asked for.
func (s *Scenario) addsByDefault(name string) bool {
	mode := settings.ModeOf(name)
	if !mode.Default || s.asksFor(name) || s.Settings.Omits(name) || !s.takesDefaultModes() {
		return false
	}
	return mode.Needs&^(Facts(s)|settings.Programs) == 0
}

// strengthened returns the scenario that draws the plans of strong seeds.
func (s *Scenario) strengthened() *Scenario {
	strong := *s
	strong.isStrong = true
	strong.Settings.With = slices.Clone(s.Settings.With)
	for _, mode := range settings.Modes {
		if s.addsByDefault(mode.Name) {
			strong.Settings.AddIf(true, mode.Name)
			strong.addMode(mode)
		}
	}
	return &strong
}

// forSeed returns the scenario that draws the plans of a seed.
func (s *Scenario) forSeed(seed uint64) *Scenario {
	if s = s.onItsRuntime(); IsStrong(s, seed) {
		return s.strengthened()
	}
	return s
}

// forTry returns the scenario that draws the plan of a try. The observing runs of a root serve its strong seeds too.
func (s *Scenario) forTry(t planner.Try) *Scenario {
	if s = s.onItsRuntime(); t.WithoutKills {
		spared := *s
		spared.Settings.Without = append(slices.Clip(s.Settings.Without), settings.Kills)
		spared.startsOnce = true
		s = &spared
	}
	if t.Pattern == patterns.Upgrade {
		old := *s
		old.startsPrevious, s = true, &old
	}
	// A load that must finish has no strong seeds, but the services beside it are deployed as often as if it had.
	if t.OfRoot || patterns.IsDeploy(t.Pattern) && s.hasDefaultFaults() && s.keepsADefaultMode() && s.hasStrongNumber(t.Seed) {
		return s.strengthened()
	}
	return s.forSeed(t.Seed)
}

// isQuietRestart reports whether a plan only shows if a test that has not asked for kills can start twice.
func (b *binding) isQuietRestart() bool {
	isOther := func(c fault.Clause) bool { return c.Pattern != patterns.QuietRestart }
	return len(b.plan.Faults) > 0 && !slices.ContainsFunc(b.plan.Faults, isOther) && !b.scenario.asksFor(settings.Kills)
}

// RemoveUnaskedPauses takes the pauses of a strong seed out of a plan, and reports whether it had any. It leaves those of a test
// that has asked for pauses, or that fails on notes.
func RemoveUnaskedPauses(s *Scenario, p *Plan) bool {
	if !s.addsByDefault(settings.Pauses) || s.Settings.Strict || !slices.ContainsFunc(p.Faults, patterns.IsPause) {
		return false
	}
	p.Faults = slices.DeleteFunc(slices.Clone(p.Faults), patterns.IsPause)
	return true
}

// startupOf says which of several start-ups a seed has, from 0. Only the seeds of a pull request have more than that of their
// root, because later roots bring their own. The first strong seeds share one, and with it the snapshots from which their clients
// restart. A JVM's start costs as much as many runs. For the same reason, the previous version has only one.
func (s *Scenario) startupOf(seed uint64) uint64 {
	const seedsPerStartup, seedsPerJavaStartup = 3, 4
	varies := !s.startsPrevious && s.Settings.Facts&settings.OwnTest != 0 && s.unknownGuests && s.Service != noService
	if !varies || seed <= defaults.FirstStrongSeeds || seed > defaults.SeedsPerRoot || s.Settings.Omits(settings.Thorough) && !s.isThorough() {
		return 0
	}
	later := min(seed, defaults.TestSeeds) - defaults.FirstStrongSeeds - 1
	if s.runsJava() {
		return 1 + later/seedsPerJavaStartup
	}
	return 1 + later/seedsPerStartup
}

// IsUnasked reports whether a fault kills or pauses a client only because its seed is strong.
func IsUnasked(s *Scenario, pattern string, kind fault.Kind) bool {
	mode := patterns.ModeOf(pattern, kind)
	return mode != "" && s.takesDefaultModes() && !s.asksFor(mode)
}

// removeMode takes the faults of a mode out of the Story again.
func (s *Scenario) removeMode(mode string) {
	without := func(story patterns.Story) patterns.Story {
		if story == nil {
			return nil
		}
		return func(key rng.Key) []fault.Clause {
			return slices.DeleteFunc(slices.Clone(story(key)), func(c fault.Clause) bool { return c.Pattern == mode })
		}
	}
	s.Story, s.added = without(s.Story), without(s.added)
	s.killsGuests = s.killsGuests && mode != settings.Kills
}

package campaign

import (
	"slices"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// fewPlanned is how often a kind of fault may miss by chance: it may be drawn for a process that is down, or wait for a
// request that is never made. A short hunt of slow runs plans most kinds only a few times.
const fewPlanned = 5

// missedByChance reports whether a hunt may pass although a kind of fault never fired. One miss for each run is too many for a
// kind that the user asked for, or if no fault fired at all. For a default kind it says only that the hunt has few runs.
func (s *Summary) missedByChance(kind string) bool {
	planned, fired := s.Faults[kind].Armed, 0
	for _, t := range s.Faults {
		fired += t.Fired
	}
	return planned <= fewPlanned && (planned < s.Runs || fired > 0 && s.missedDefaults[kind] == planned)
}

// missedDefaults returns the kinds that did not fire in a run, and that neither a file, a flag nor a strategy asked for.
// Only a system of real processes tells its defaults apart, so all faults of other scenarios count as asked for.
func missedDefaults(j job, faults map[string]outcome.Totals) (kinds []string) {
	system := j.scenario.System
	if system == nil || j.by != "" {
		return nil
	}
	// Crash points stall a thread whichever kinds were asked for.
	story := slices.DeleteFunc(j.scenario.StoryOf(j.seed.Root), func(c fault.Clause) bool { return c.Kind == fault.Stall && c.AtCrashPoint() })
	for kind, t := range faults {
		inStory := slices.ContainsFunc(story, func(c fault.Clause) bool { return c.Kind == fault.Kind(kind) })
		if t.Armed > 0 && t.Fired == 0 && !inStory && !system.AsksFor(fault.Kind(kind)) {
			kinds = append(kinds, kind)
		}
	}
	slices.Sort(kinds)
	return kinds
}

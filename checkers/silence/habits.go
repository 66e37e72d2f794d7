package silence

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers/habits"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// behindHabits returns the suspects for which a stopped habit is the evidence that more was due. A bug thus has one signature,
// also in a run in which it strikes before the program has repeated anything. The i-th fact ends the wait for the habits.
func behindHabits(whole *held.Index, i int, checks []outcome.Check) (all []Suspect) {
	k := slices.IndexFunc(checks, func(c outcome.Check) bool { return c.Name == habits.CheckerName && len(c.Findings) > 0 })
	if k < 0 {
		return nil
	}
	hasStopped := func(kind habits.Kind, name string) bool {
		class := habits.Class{Kind: kind, Of: habits.Shape(name)}
		return slices.ContainsFunc(checks[k].Findings, func(f outcome.Finding) bool { return f.Signature == class.Signature() })
	}
	m := moment{Index: held.Of(whole.Before(i)), now: whole.Facts[i].At}
	byName, names := seriesOf(m.Log)
	for _, name := range names {
		for _, s := range byName[name] {
			hasFailed := s.exit == nil && s.last() != nil && s.last().Kind == factkind.AttemptFailed
			if hasFailed && m.now.Sub(s.last().At) > held.LongBackoff/2 && hasStopped(habits.Attempt, name) {
				all = append(all, m.ceased(s))
			}
		}
	}
	for _, h := range m.Locks() {
		if h.Until != held.Endless || m.LostBy(h, m.now) || !hasStopped(habits.Release, h.Name) {
			continue
		}
		if w := longestWaiter(m.Index, h, m.now); w != nil {
			s := starves(m.Index, h, w, m.now)
			s.Message += "; without faults it passes on"
			all = append(all, s)
		}
	}
	for k := range all {
		all[k].Evidence = append(all[k].Evidence, whole.Facts[i].Seq)
	}
	return all
}

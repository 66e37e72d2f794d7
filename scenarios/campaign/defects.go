package campaign

import (
	"slices"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/zookeeper/defects"
	"github.com/zoobreak/zoobreak/scenarios/worker"
)

// findingKey tells the findings of a hunt apart. A library's defect and the user's bug can have one signature.
type findingKey struct{ signature, defect string }

func keyOf(f outcome.Finding) findingKey { return findingKey{f.Signature, f.Defect} }

// looksPast reports whether a finding is a library's defect, behind which the hunt goes on to look for the user's own bugs.
func (c *Config) looksPast(f outcome.Finding) bool { return f.Defect != "" && c.Wanted == "" }

// withSites returns the request for a replay of a plan with the call sites of its guests.
func withSites(scenario string, plan []byte, processes bool) worker.Request {
	return worker.Request{Scenario: scenario, Plan: plan, History: true, CallSites: true, ProcessSites: processes}
}

// confirmDefects returns a run without those of some names that a replay with call sites does not confirm. The user's own code can
// send the same requests as a recipe, and an accepted name must not hide that.
func confirmDefects(runFresh runFunc, q worker.Request, out *outcome.Outcome, names []string) (*outcome.Outcome, error) {
	replays := &replayMemo{}
	q = withSites(q.Scenario, q.Plan, out.Calls > 0)
	for _, f := range out.Findings() {
		if !defects.NeedsCallSites(f) || !slices.Contains(names, f.Defect) || q.Plan == nil {
			continue
		}
		replay, err := replays.once(runFresh)(q)
		if err != nil {
			return nil, err
		}
		// On the stock Go runtime a replay may go another way. It then refutes nothing.
		again, _ := replay.Find(f.Signature)
		if (out.Exact || again.Defect == f.Defect) && !defects.Confirmed(replay.History, again) {
			out = withoutName(out, f)
		}
	}
	return out, nil
}

// withoutName returns a copy, because the pool may keep the original for an audit.
func withoutName(out *outcome.Outcome, f outcome.Finding) *outcome.Outcome {
	changed := *out
	changed.Checks = slices.Clone(changed.Checks)
	for i, c := range changed.Checks {
		if k := slices.IndexFunc(c.Findings, func(g outcome.Finding) bool { return keyOf(g) == keyOf(f) }); k >= 0 {
			changed.Checks[i].Findings = slices.Clone(changed.Checks[i].Findings)
			changed.Checks[i].Findings[k].Defect = ""
		}
	}
	return &changed
}

// confirmDefect takes the name from a finding whose call sites do not show the library's recipe.
func (f *Found) confirmDefect() {
	if f.Outcome != nil && defects.NeedsCallSites(f.Finding) && !defects.Confirmed(f.Outcome.History, f.Finding) {
		f.Outcome = withoutName(f.Outcome, f.Finding)
		f.Finding.Defect = ""
	}
}

// changesBlame reports whether a candidate shows a library's defect in place of the user's bug, or the reverse.
func (s *shrinking) changesBlame(q worker.Request, out *outcome.Outcome) bool {
	if !s.found.Scenario.HasGuests() {
		return false
	}
	first, known := s.originalRun().Find(s.signature)
	now, _ := out.Find(s.signature)
	if known && first.Defect == "" && now.Defect != "" {
		if confirmed, err := confirmDefects(s.Pool.RunFresh, q, out, []string{now.Defect}); err == nil {
			now, _ = confirmed.Find(s.signature)
		}
	}
	return known && now.Defect != first.Defect
}

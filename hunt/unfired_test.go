package hunt_test

import (
	"encoding/json"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// summaryOf stores the records of some runs, and adds them up as a merge does.
func summaryOf(t *testing.T, s *scenarios.Scenario, runs ...*outcome.Outcome) hunt.Summary {
	var result, merged hunt.Result
	for i, out := range runs {
		result.Add(hunt.RecordOf(s, uint64(i+1), out))
	}
	stored, err := json.Marshal(result.Runs)
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(stored, &merged.Runs))
	return merged.Summary()
}

func TestOnlyAFaultThatWasAskedForMustFire(t *testing.T) {
	const silent, noted, warned, vacuous = "silent", "noted", "warned", "vacuous"
	for name, c := range map[string]struct {
		listed        bool
		pattern       string
		missed, fires fault.Kind // the latter is a basic fault
		runs          int
		want          string
	}{
		"default":              {false, "basic", fault.Stall, fault.Cut, 3, silent},
		"default, long hunt":   {false, "broken-calls", fault.Reset, fault.Cut, 50, noted},
		"default, by strategy": {false, "dense", fault.Reset, fault.Cut, 50, noted},
		"beside a request":     {false, "pauses", fault.Stall, fault.Cut, 3, silent},
		"no fault fired":       {false, "basic", fault.Stall, "", 3, vacuous},
		"listed":               {true, "basic", fault.Kill, fault.Cut, 3, vacuous},
		"added for servers":    {false, "disk-errors", fault.FailSync, fault.Cut, 3, vacuous},
		"added, by strategy":   {false, "dense", fault.FailSync, fault.Cut, 3, vacuous},
		"added for clients":    {false, "pauses", fault.Pause, fault.Cut, 3, vacuous},
		"one miss of a mode":   {false, "clocks", fault.ClockFreeze, fault.Cut, 1, warned},
		"added for the start":  {false, "startup-crashes", fault.Kill, fault.Cut, 3, vacuous},
		"action":               {false, "action-in-outage", "action.reload", fault.Cut, 3, vacuous},
		"hidden by a default":  {false, "", fault.Kill, fault.Kill, 9, warned},
	} {
		out := &outcome.Outcome{Verdict: outcome.Pass, Faults: []outcome.FaultCount{{Kind: string(c.missed), Pattern: c.pattern, Armed: 1}}}
		if c.fires != "" {
			out.Faults = append(out.Faults, outcome.FaultCount{Kind: string(c.fires), Pattern: "basic", Armed: 1, Fired: 1})
		}
		s, got := summaryOf(t, &scenarios.Scenario{Production: !c.listed}, slices.Repeat([]*outcome.Outcome{out}, c.runs)...), silent
		switch unfired := verdict.FaultsOf(s.Results()).Unfired(); {
		case len(s.Hollow) > 0:
			got = vacuous
		case len(unfired) > 0 && unfired[0].Asked:
			got = warned
		case len(unfired) > 0:
			got = noted
		}
		assert.Equal(t, c.want, got, name)
	}
}

func TestAFindingCountsForThePatternsThatFiredInItsRun(t *testing.T) {
	faults := []outcome.FaultCount{{Pattern: "blackout", Fired: 1}, {Pattern: "blackout"}, {Pattern: "storm/failover"}, {Fired: 1}}
	lost := outcome.Check{Verdict: outcome.Fail, Findings: []outcome.Finding{{Rule: "SET-lost", Signature: "SET-lost: x"}}}
	failed := &outcome.Outcome{Verdict: outcome.Fail, Faults: faults, Checks: []outcome.Check{lost}}
	s := summaryOf(t, &scenarios.Scenario{}, failed, failed, &outcome.Outcome{Verdict: outcome.Pass, Faults: faults[:1]})
	assert.Equal(t, map[string]recorded.PatternCount{
		"blackout":       {Runs: 3, Fired: 3, Failing: 2, Findings: []string{"SET-lost: x"}},
		"custom":         {Runs: 2, Fired: 2, Failing: 2, Findings: []string{"SET-lost: x"}},
		"storm/failover": {Runs: 2},
	}, s.WholeOverview(hunt.Program{}, nil).Patterns)
}

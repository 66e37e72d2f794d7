package shrink_test

import (
	"bytes"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/hunt/shrink"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
)

func TestGuessesFindTheFaultsOfAFailureInFewShortRuns(t *testing.T) {
	const sec = clock.Span(time.Second)
	s := scenarios.Servers()
	p := s.Draw(1)
	p.Faults, p.Ops, p.Duration = nil, nil, 30*sec
	run := &shrink.Clues{Evidence: map[string][]shrink.Event{"lost": {{Begin: 12 * sec, End: 12 * sec}}}}
	for i := range 20 {
		at := clock.Span(i) * sec
		p.Faults = append(p.Faults, fault.Clause{Kind: fault.Reset, Who: fault.Client(1), At: at})
		run.Faults = append(run.Faults, shrink.Fault{Index: i, Begin: at, End: at})
	}
	for name, c := range map[string]struct{ from, to, runs int }{
		"no fault":             {0, 0, 2},
		"the nearest":          {12, 13, 3},
		"one that is long ago": {4, 5, 9},
		"two in a row":         {4, 6, 10},
	} {
		needed := p.Faults[c.from:c.to]
		fails := func(q *scenarios.Plan) bool {
			require.Less(t, q.Duration, 13*sec, "no run goes on long after the violation")
			return !slices.ContainsFunc(needed, func(f fault.Clause) bool { return !slices.Contains(q.Faults, f) })
		}
		small, runs := unlimited.Guess(p, run, "lost", fails, 100)
		require.Equal(t, needed, small.Faults, name)
		require.LessOrEqual(t, runs, c.runs, name)
	}
	same, _ := unlimited.Guess(p, run, "lost", func(*scenarios.Plan) bool { return false }, 100)
	require.Same(t, p, same, "a guess counts only if it fails")
}

func TestBriefShrinkingRemovesFaultsThatOnlyDecideARace(t *testing.T) {
	s := scenarios.Servers()
	p := s.Draw(1)
	p.Ops, p.Faults = nil, []fault.Clause{{Kind: fault.Reset, Who: fault.Client(1)}, {Kind: fault.Reset, Who: fault.Client(2)}}
	fails := func(q *scenarios.Plan) bool { return len(q.Faults) == 2 || q.Noise[0].Key == 2 }
	small, _ := unlimited.ShrinkBriefly(p, fails, 30)
	require.Empty(t, small.Faults)
}

func TestAPlanNeedsNoNoise(t *testing.T) {
	p := scenarios.Servers().Draw(1)
	p.Noise = scenarios.Noise{{Key: 1}}
	text := bytes.Replace(p.Compact(), []byte(`"noise":1,`), nil, 1)
	require.NotContains(t, string(text), "noise")
	read, err := scenarios.ParsePlan(text)
	require.NoError(t, err)
	require.Equal(t, p.JSON(), read.JSON())
}

func TestGuessesReplaceManyFaultsByASimplerOne(t *testing.T) {
	const sec = clock.Span(time.Second)
	s := scenarios.Servers()
	lostReply := func(c fault.Clause) bool { return c.On == fault.OnReplying && c.Request == "create:/lock/*" }
	lostSession := func(c fault.Clause) bool { return c.Kind == fault.Cut && c.For > 5*sec }
	for name, c := range map[string]struct {
		like    fault.Clause
		simple  func(fault.Clause) bool
		allowed bool
	}{
		"a lost reply":                {fault.Clause{Kind: fault.Reset, Pattern: "basic"}, lostReply, true},
		"not for scripted faults":     {fault.Clause{Kind: fault.Reset}, lostReply, false},
		"not of another kind":         {fault.Clause{Kind: fault.Expire, Pattern: "basic"}, lostReply, false},
		"a lost session":              {fault.Clause{Kind: fault.Cut, For: 4 * sec, Pattern: "basic"}, lostSession, true},
		"not if no partition is long": {fault.Clause{Kind: fault.Cut, For: sec, Pattern: "basic"}, lostSession, false},
	} {
		p := s.Draw(1)
		p.Faults, p.Ops, p.Duration, p.Session = nil, nil, 30*sec, 4*sec
		run := &shrink.Clues{Writes: []string{"create:/lock/*"}}
		for i := range 4 {
			c.like.Who, c.like.At = fault.Client(1), clock.Span(i+5)*sec
			p.Faults = append(p.Faults, c.like)
			run.Faults = append(run.Faults, shrink.Fault{Index: i, Begin: c.like.At, End: c.like.At + c.like.For})
		}
		fails := func(q *scenarios.Plan) bool { return len(q.Faults) == 4 || slices.ContainsFunc(q.Faults, c.simple) }
		small, _ := unlimited.Guess(p, run, "lost", fails, 100)
		if !c.allowed {
			require.Equal(t, p.Faults, small.Faults, name)
			continue
		}
		require.Len(t, small.Faults, 1, name)
		require.Len(t, small.Idle, p.Clients-1, name)
	}
}

func TestOneGuessRemovesFaultsAndOperationsTogether(t *testing.T) {
	const sec = clock.Span(time.Second)
	s := scenarios.Servers()
	p := s.Draw(1)
	lost := p.Ops[0]
	loss := fault.Clause{Kind: fault.Reset, Who: fault.Client(lost.Client), At: lost.At + sec}
	p.Faults = []fault.Clause{loss, {Kind: fault.Reset, Who: fault.Client(1), At: loss.At + sec}}
	run := &shrink.Clues{
		Faults:   []shrink.Fault{{Index: 0, Begin: loss.At, End: loss.At}, {Index: 1, Begin: loss.At + sec, End: loss.At + sec}},
		Evidence: map[string][]shrink.Event{"lost": {{Client: lost.Client, Begin: lost.At, End: lost.At}, {Begin: p.Duration, End: p.Duration}}},
	}
	failures := 0
	small, _ := unlimited.Guess(p, run, "lost", func(q *scenarios.Plan) bool {
		if slices.Contains(q.Faults, loss) {
			failures++
		}
		return slices.Contains(q.Faults, loss)
	}, 100)
	require.Equal(t, []fault.Clause{loss}, small.Faults)
	require.Len(t, small.Ops, 1)
	require.Equal(t, 1, failures)
}

// unlimited allows every plan.
var unlimited *shrink.Limits

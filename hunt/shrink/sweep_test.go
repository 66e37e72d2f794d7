package shrink_test

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/hunt/shrink"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
)

const sweptClass = "create:/jobs/*"

// guessedFaults returns each fault at a request that the guesses try alone, for a program that writes twice a second for three seconds.
func guessedFaults(s *scenarios.Scenario, change func(*shrink.Clues)) (tried []string) {
	p, run := stallOfThreeResets(s)
	var times []clock.Span
	for at := time.Duration(0); at < 3*time.Second; at += time.Second / 2 {
		times = append(times, clock.Span(at))
	}
	run.Requests = func([]byte) caveats.Timetable {
		return caveats.Timetable{{Class: sweptClass, Writes: true, Times: times}, {Class: "getData:/jobs/*", Times: times}}
	}
	change(run)
	shrink.LimitsOf(s, p, shrink.Premises{Clients: true}).Guess(p, run, "stall", func(q *scenarios.Plan) bool {
		if len(q.Faults) == 1 && q.Faults[0].Request != "" {
			tried = append(tried, q.Faults[0].String())
		}
		return slices.Equal(q.Faults, p.Faults)
	}, 100)
	return tried
}

func citeWrite(run *shrink.Clues) { run.Evidence["stall"][0].Writes = []string{sweptClass} }

func TestGuessesLeaveTheCitedWriteInDoubtLateInTheLoad(t *testing.T) {
	require.Equal(t, []string{
		"at 2s on replying [create:/jobs/*] 1 reset it", "at 2s on request [create:/jobs/*] 1 expire it",
		"at 2s on replying [create:/jobs/*] 2 reset it", "at 2s on request [create:/jobs/*] 2 expire it",
	}, guessedFaults(scenarios.Servers(), citeWrite))
}

func TestGuessesExpireSessionsAfterWritesIfTheRunLostOne(t *testing.T) {
	require.Empty(t, guessedFaults(scenarios.Servers(), func(*shrink.Clues) {}))
	tried := guessedFaults(scenarios.Servers(), func(run *shrink.Clues) {
		run.Mishaps = []caveats.Mishap{{Client: 1, Fault: fault.Clause{Kind: fault.Expire, Who: fault.Client(1)}}}
	})
	require.Equal(t, []string{"at 2s on reply [create:/jobs/*] 1 expire it", "at 2s on reply [create:/jobs/*] 2 expire it"}, tried)
}

func TestGuessesInventNoKindThatTheTestExcludes(t *testing.T) {
	s := scenarios.Servers()
	s.Without(fault.Expire)
	lostReplies := []string{"at 2s on replying [create:/jobs/*] 1 reset it", "at 2s on replying [create:/jobs/*] 2 reset it"}
	require.Equal(t, lostReplies, guessedFaults(s, citeWrite))
}

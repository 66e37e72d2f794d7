package runchecks

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// findingsAfter returns how many are left of one finding about a fact, in a run that has an outage from 1 s to 61 s.
func findingsAfter(dialer int, fact history.Fact, rule string) int {
	cut := fault.Clause{Kind: fault.Cut, Who: fault.Client(1), For: clock.Span(time.Minute)}
	log := &history.Log{End: &history.End{}}
	log.Fact(history.Fact{Kind: history.Dialed, Client: dialer, Guest: &history.Guest{}})
	log.Fact(history.Fact{Kind: history.FaultOn, At: clock.Instant(time.Second), Fault: cut.Record()})
	log.Fact(fact)
	finding := outcome.Finding{Rule: rule, Evidence: []uint64{log.Facts[len(log.Facts)-1].Seq}}
	log.Fact(history.Fact{Kind: history.FaultOff, At: clock.Instant(61 * time.Second), Fault: cut.Record()})
	out := &outcome.Outcome{Checks: []outcome.Check{{Verdict: outcome.Fail, Findings: []outcome.Finding{finding}}}}
	AllowGivingUp(log, out, []fault.Clause{cut})
	return len(out.Findings())
}

func TestAnExitExcusesAStallOnlyIfTheProcessUsedTheNetwork(t *testing.T) {
	exit := history.Fact{Kind: history.Returned, At: clock.Instant(20 * time.Second), Client: 2}
	require.Zero(t, findingsAfter(2, exit, "eventually"))
	require.Equal(t, 1, findingsAfter(1, exit, "eventually"))
}

func TestAnAssertionIsExcusedOnlyWellIntoTheOutage(t *testing.T) {
	failure := &history.Guest{Failure: &history.ProcessFailure{Kind: history.AlwaysFailed}}
	for at, left := range map[time.Duration]int{5 * time.Second: 1, 50 * time.Second: 0, 70 * time.Second: 1} {
		failed := history.Fact{Kind: history.ProcessFailed, At: clock.Instant(at), Client: 1, Guest: failure}
		require.Equal(t, left, findingsAfter(1, failed, string(history.AlwaysFailed)), at)
	}
}

package shrink

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/sim/fault"
)

func TestCluesHaveTheTimesOfThePlan(t *testing.T) {
	aimed := fault.Clause{Kind: fault.Cut, Who: fault.It(), For: 5, On: fault.OnRequest, Nth: 1, Request: "#1"}
	planned := []fault.Clause{aimed, aimed, {Kind: fault.Kill, Who: fault.Server(1), At: 10, For: 1}}
	aimed.Request, aimed.For = "multi", 8
	log := &history.Log{
		Facts: []history.Fact{{Seq: 1, Kind: history.FaultOn, At: 140, Fault: aimed.Record()}},
		Ops:   []history.Op{{Call: 2, Client: 3, CallAt: 141, ReturnAt: 150}, {Call: 3}},
	}
	out := &outcome.Outcome{Start: outcome.Start{ReadyNS: 100}, Faults: []outcome.FaultCount{{Fired: 1, Request: "multi"}, {}, {Fired: 1}}}
	require.Nil(t, ReadClues(planned, log, out), "it passes")

	out.Checks = []outcome.Check{{Findings: []outcome.Finding{{Signature: "lost", Evidence: []uint64{2}}}}}
	run := ReadClues(planned, log, out)
	kill, cut := Fault{Index: 2, Begin: 10, End: 11}, Fault{Index: 0, Begin: 40, End: 48, Request: "multi"}
	require.Equal(t, []Fault{kill, cut}, run.Faults)
	require.Equal(t, []Event{{Client: 3, Begin: 41, End: 50}}, run.Evidence["lost"])
	require.Equal(t, []Fault{cut, kill}, Suspects(run.Faults, run.Evidence["lost"]))
}

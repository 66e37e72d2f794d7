package plots

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	"gonum.org/v1/plot/vg"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/reports"
)

func TestTheTimelineShowsTheViolation(t *testing.T) {
	l := &history.Log{}
	l.Fact(history.Fact{At: ms(20_000), Kind: history.DeclaredLeader, Client: 1, Path: "/e", Guest: &history.Guest{}})
	l.Fact(history.Fact{At: ms(21_000), Kind: history.FaultOn, Note: "at 21s for 9s isolate client 1"})
	l.Fact(history.Fact{At: ms(25_000), Kind: history.DeclaredLeader, Client: 2, Path: "/e", Guest: &history.Guest{}})
	f := reports.Finding{
		Outcome: &outcome.Outcome{History: l, VirtualNS: int64(ms(90_000))},
		Record:  reports.Record{Finding: outcome.Finding{Rule: "one-holder", Evidence: []uint64{l.Facts[0].Seq, l.Facts[2].Seq}}},
	}
	svg, err := TimelineOf(f, Inline)
	require.NoError(t, err)
	for _, text := range []string{"violation (step 3)", "isolate client A", "3", "client B declares that it leads /e"} {
		require.Contains(t, string(svg), ">"+text+"<")
	}
	a := NewTimeline(f).chart.axis
	require.Greater(t, a.x(25)-a.x(20), 0.5*width, "5 of 90 seconds matter")

	svg, err = Timeline(f.Outcome, Inline)
	require.NoError(t, err)
	require.NotContains(t, string(svg), "violation", "the outcome has no finding")
}

func TestOnlyALongWaitIsCompressed(t *testing.T) {
	require.Len(t, axisAround([]float64{1, 1.001, 6}, 90), 1)
	a := axisAround([]float64{1, 2, 80, 81}, 90)
	a.spread(0, 1000)
	require.Less(t, a.x(80)-a.x(2), vg.Length(300))
	require.InDelta(t, float64(a.x(2)-a.x(1)), float64(a.x(81)-a.x(80)), 1e-6, "the rest has one scale")
}

func TestTheNamesOfFaultsDoNotOverlap(t *testing.T) {
	a := timeAxis{{to: 10, right: 600}}
	var faults []faultBar
	for i := range 22 {
		faults = append(faults, faultBar{name: fmt.Sprint("isolate server ", i), from: float64(i) / 2, to: float64(i)/2 + float64(i%3)})
	}
	strip := newFaultStrip(faults, a)
	require.Equal(t, 1, strip.hidden, "the last is off the axis")
	for _, lane := range strip.lanes {
		var free vg.Length
		for _, g := range lane {
			require.GreaterOrEqual(t, g.labelAt, free)
			free = g.labelAt + textStyle(smallText).Width(g.label)
		}
		require.LessOrEqual(t, free, a.right())
	}
}

func TestShortCallsAreShownFromTheirStart(t *testing.T) {
	op := history.Op{Client: 1, Kind: history.Operation, Name: "add", Status: history.OK}
	op.Call, op.CallAt, op.Return, op.ReturnAt = 1, ms(540), 2, ms(544)
	f := reports.Finding{
		Outcome: &outcome.Outcome{History: &history.Log{Ops: []history.Op{op}}, VirtualNS: int64(ms(9000))},
		Record:  reports.Record{Finding: outcome.Finding{Rule: "model-linearizable", Evidence: []uint64{1}}},
	}
	svg, err := TimelineOf(f, Inline)
	require.NoError(t, err)
	require.Contains(t, string(svg), "Shown: 0.5395 to 0.5450 s")
	require.Contains(t, string(svg), "(called at 0.54")
}

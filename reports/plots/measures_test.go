package plots

import (
	"bytes"
	"image/png"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/wire"
)

var oneSecond = timeAxis{{to: 1, right: 600}}

func TestMeasures(t *testing.T) {
	slowtest.Mark(t)
	for _, o := range []*outcome.Outcome{busyRun(), {}, {History: &history.Log{}}} {
		for _, f := range []Format{SVG, PNG} {
			one, err := Measures(o, f)
			require.NoError(t, err)
			two, err := Measures(o, f)
			require.NoError(t, err)
			require.True(t, bytes.Equal(one, two), "equal runs give equal bytes")
			if f == PNG {
				_, err = png.Decode(bytes.NewReader(one))
				require.NoError(t, err)
				continue
			}
			wellFormed(t, string(one))
			require.Contains(t, string(one), ">latency (ms)<")
			require.NotContains(t, string(one), "<text x=", "no text needs a font")
		}
	}
}

// A client that is shown transaction 2 when 4 are committed is two behind, and one that reads while they are made less.
func TestStaleness(t *testing.T) {
	l := &history.Log{}
	for i := range 4 {
		l.Fact(history.Fact{At: ms(10 * (i + 1)), Server: 1, Kind: history.Committed, Zxid: wire.Zxid(i + 1)})
	}
	for _, at := range []int{25, 35, 100} {
		done(l, at-5, at, history.Op{Client: 1, Kind: history.Wire, Status: history.OK, Zxid: 2})
	}
	done(l, 90, 100, history.Op{Client: 2, Kind: history.Wire, Status: history.OK, Zxid: 4})
	done(l, 90, 95, history.Op{Client: 2, Kind: history.Wire, Status: history.OK}) // says nothing
	series := staleness(l, oneSecond)
	require.Len(t, series, neverEnded+2, "its symbol follows those of the other panels")
	require.Equal(t, []Point{{X: 0.025}, {X: 0.035, Y: 1}, {X: 0.1, Y: 2}, {X: 0.1}}, series[neverEnded+1].Points)
}

func TestLatenciesByOutcome(t *testing.T) {
	l := &history.Log{}
	done(l, 0, 5, history.Op{Kind: history.Wire, Status: history.OK})
	done(l, 10, 12, history.Op{Kind: history.Wire, Status: history.OK, Code: -101})
	done(l, 10, 19, history.Op{Kind: history.Wire, Status: history.Unknown})
	done(l, 10, 0, history.Op{Kind: history.Wire})
	got := latencies(requestsOf(l.Ops), oneSecond, 1)
	for ending, want := range []float64{endedOK: 5, endedInError: 2, endedUnknown: 9, neverEnded: 990} {
		require.Len(t, got[ending].Points, 1)
		require.InDelta(t, want, got[ending].Points[0].Y, 1e-6)
	}
}

func TestEveryWorkloadIsMeasured(t *testing.T) {
	for _, k := range []history.Kind{"register.read", "register.cas", "a user's kind", history.Operation, history.Acquire, history.Probe} {
		l := &history.Log{}
		done(l, 0, 5, history.Op{Kind: k, Status: history.OK})
		done(l, 6, 6, history.Op{Kind: history.Note, Status: history.OK})
		require.Len(t, latencies(requestsOf(l.Ops), oneSecond, 1)[endedOK].Points, 1, k)
		line := throughput(requestsOf(l.Ops), oneSecond)[endedOK].Points
		require.InDelta(t, 1, line[0].Y*line[1].X, 1e-9, "%s: the area is the number of requests", k)
	}
}

func TestACallAndItsRequestCountOnce(t *testing.T) {
	ops := []history.Op{{Client: 1, Kind: history.Acquire}, {Client: 1, Kind: history.Call}, {Client: 1, Kind: history.Wire}}
	require.Equal(t, []*history.Op{&ops[2]}, requestsOf(ops))
	ops[1].Client, ops[2].Client = 0, 0
	require.Equal(t, []*history.Op{&ops[0]}, requestsOf(ops), "the probe does not displace the clients")
}

func TestThinningKeepsAnOutlier(t *testing.T) {
	points := make([]Point, 10_000)
	points[4321].Y = 500
	require.Equal(t, []Point{{}, {Y: 500}}, distinct(points, oneSecond))
}

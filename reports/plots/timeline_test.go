package plots

import (
	"bytes"
	"encoding/xml"
	"errors"
	"fmt"
	"image/png"
	"io"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/wire"
)

func ms(n int) clock.Instant { return clock.Instant(n) * clock.Instant(time.Millisecond) }

// done records an operation with both its instants.
func done(l *history.Log, from, to int, op history.Op) {
	h := l.Call(ms(from), op)
	if op.Status != history.Pending {
		l.Return(h, ms(to), op.Status, nil)
	}
}

// busyRun has a mark of every kind.
func busyRun() *outcome.Outcome {
	l := &history.Log{}
	for s := 1; s <= 3; s++ {
		l.Fact(history.Fact{At: 0, Server: s, Kind: history.Started})
	}
	l.Fact(history.Fact{At: ms(200), Server: 1, Kind: history.SessionOpened, Session: 7})
	l.Fact(history.Fact{At: ms(210), Server: 2, Kind: history.SessionOpened, Session: 7})
	l.Fact(history.Fact{At: ms(400), Server: 2, Kind: history.Role, Note: "leading"})
	l.Fact(history.Fact{At: ms(2110), Kind: history.FaultOn, Note: "isolate client 1"})
	for i := range 60 {
		done(l, 300+i*430, 305+i*430, history.Op{Client: 1 + i%3, Kind: history.Wire, Name: "create", Status: history.OK, Session: wire.SessionID(7 + i%3)})
	}
	holder := func(c, from, to int, s history.Status, version int64) {
		done(l, from-200, from, history.Op{Client: c, Kind: history.Acquire, Name: "/lock", Status: history.OK})
		done(l, from+20, from+20, history.Op{Client: c, Kind: history.EffectRead, Name: "db", Status: history.OK})
		done(l, from+40, to-10, history.Op{Client: c, Kind: history.EffectWrite, Name: "db", Status: s, Version: version})
		done(l, to, to+10, history.Op{Client: c, Kind: history.Release, Name: "/lock", Status: history.OK})
	}
	holder(1, 2100, 8410, history.OK, 6)
	holder(2, 6400, 6900, history.OK, 5)
	holder(3, 9000, 10000, history.Fail, 0)
	holder(2, 12000, 14000, history.Unknown, 0)
	done(l, 16000, 16500, history.Op{Client: 1, Kind: history.Phantom, Name: "/lock", Status: history.OK})
	l.Fact(history.Fact{At: ms(8400), Kind: history.FaultOff, Note: "isolate client 1"})
	l.Fact(history.Fact{At: ms(11000), Kind: history.FaultOn, Note: "crash server 2"})
	l.Fact(history.Fact{At: ms(11000), Server: 2, Kind: history.Stopped, Note: "killed"})
	l.Fact(history.Fact{At: ms(12500), Server: 3, Kind: history.Role, Note: "leading"})
	l.Fact(history.Fact{At: ms(15000), Server: 2, Kind: history.Started})
	done(l, 15000, 16000, history.Op{Client: 1, Kind: history.Wire, Status: history.Unknown})
	l.Fact(history.Fact{At: ms(16000), Client: 3, Kind: history.DeclaredLeader, Path: "/e"})
	l.Fact(history.Fact{At: ms(16500), Client: 3, Kind: history.DeclaredNotLeader, Path: "/e"})
	l.Fact(history.Fact{At: ms(17000), Server: 2, Kind: history.SessionExpired, Session: 7})
	l.Fact(history.Fact{At: ms(17000), Server: 2, Kind: history.SessionClosed, Session: 7})
	l.Fact(history.Fact{At: ms(22000), Kind: history.Healed})
	return &outcome.Outcome{Scenario: "zk-lock", Seed: "42", Verdict: outcome.Fail, VirtualNS: int64(30 * time.Second), History: l}
}

func chartOf(o *outcome.Outcome) *chart { return NewTimeline(reports.Finding{Outcome: o}).chart }

func svgOf(t require.TestingT, o *outcome.Outcome) string {
	b, err := Timeline(o, SVG)
	require.NoError(t, err)
	return string(b)
}

// wellFormed reads the SVG to its end as XML.
func wellFormed(t require.TestingT, svg string) {
	d := xml.NewDecoder(strings.NewReader(svg))
	for {
		_, err := d.Token()
		if errors.Is(err, io.EOF) {
			return
		}
		require.NoError(t, err)
	}
}

func TestTimelineIsTheSameTwice(t *testing.T) {
	require.Equal(t, svgOf(t, busyRun()), svgOf(t, busyRun()))
	one, err := Timeline(busyRun(), PNG)
	require.NoError(t, err)
	two, err := Timeline(busyRun(), PNG)
	require.NoError(t, err)
	require.True(t, bytes.Equal(one, two), "the PNG is the same twice")
}

func TestTimelineNamesWhatItShows(t *testing.T) {
	svg := svgOf(t, busyRun())
	wellFormed(t, svg)
	require.NotContains(t, svg, "<text x=", "no text needs a font")
	require.Less(t, len(svg), 100_000)
	for _, label := range []string{"virtual time (s)", "client A", "server 3", "faults", "zk-lock, seed 42: fail"} {
		require.Contains(t, svg, ">"+label+"<")
	}
	for k := range kinds {
		require.Equal(t, kind(k) != call, strings.Contains(svg, ">"+looks[k].label+"<"), looks[k].label)
	}
}

func TestTimelineWithoutEvidence(t *testing.T) {
	for name, o := range map[string]*outcome.Outcome{
		"no history":    {},
		"empty history": {History: &history.Log{}},
	} {
		t.Run(name, func(t *testing.T) {
			svg := svgOf(t, o)
			wellFormed(t, svg)
			require.Contains(t, svg, "virtual time (s)")
			require.NotContains(t, svg, looks[request].label, "nothing is explained that is not there")
			b, err := Timeline(o, PNG)
			require.NoError(t, err)
			_, err = png.Decode(bytes.NewReader(b))
			require.NoError(t, err)
		})
	}
}

func TestAnyInstantsCanBeDrawn(t *testing.T) {
	instant := rapid.SampledFrom([]clock.Instant{0, 1, -5, ms(10), clock.Never, clock.Never - 1, math.MinInt64})
	rapid.Check(t, func(t *rapid.T) {
		l := &history.Log{}
		for range rapid.IntRange(0, 8).Draw(t, "ops") {
			k := rapid.SampledFrom([]history.Kind{history.Wire, history.Acquire, history.Release, history.EffectWrite, history.Phantom}).Draw(t, "kind")
			l.Ops = append(l.Ops, history.Op{Kind: k, Status: history.OK, Call: 1, Return: 2, CallAt: instant.Draw(t, "call"), ReturnAt: instant.Draw(t, "return")})
		}
		for range rapid.IntRange(0, 8).Draw(t, "facts") {
			k := rapid.SampledFrom([]history.FactKind{history.FaultOn, history.FaultOff, history.Healed, history.Started, history.Stopped}).Draw(t, "fact")
			l.Facts = append(l.Facts, history.Fact{Kind: k, Server: 1, At: instant.Draw(t, "at")})
		}
		svg := svgOf(t, &outcome.Outcome{VirtualNS: int64(instant.Draw(t, "end")), History: l})
		require.NotContains(t, svg, "NaN")
		require.NotContains(t, svg, "Inf")
	})
}

func TestHostileNamesStayText(t *testing.T) {
	svg := svgOf(t, &outcome.Outcome{Scenario: "<script>a\n\x1b]]>\xff&", Seed: strings.Repeat("\u00e9", 500)})
	wellFormed(t, svg)
	require.NotContains(t, svg, "<script")
	require.Contains(t, svg, strings.Repeat("\u00e9", 50)+"...")
}

func TestMarksAreCappedAndSaidSo(t *testing.T) {
	o := busyRun()
	for i := range 20_000 {
		done(o.History, i, i, history.Op{Client: 1, Kind: history.Wire, Status: history.OK})
	}
	c := chartOf(o)
	require.Len(t, c.marks, maxMarks)
	require.Equal(t, c.found[refused], c.kept[refused], "what tells most is kept")
	require.Contains(t, svgOf(t, o), fmt.Sprintf("its reply (%d of %d drawn)", c.kept[request], c.found[request]))
}

func TestRowsAreCappedAndSaidSo(t *testing.T) {
	l := &history.Log{}
	for i := range 100 {
		done(l, i, i, history.Op{Client: i + 1, Kind: history.Wire, Status: history.OK})
	}
	o := &outcome.Outcome{History: l}
	require.Len(t, chartOf(o).rows, maxRows)
	require.Contains(t, svgOf(t, o), "Hosts not shown: 60.")
	require.Equal(t, maxRows, chartOf(o).found[request])
}

// of returns the intervals of a kind.
func of(c *chart, k kind) (all [][2]clock.Instant) {
	for _, m := range c.marks {
		if m.kind == k {
			all = append(all, [2]clock.Instant{m.from, m.to})
		}
	}
	return all
}

func TestIntervals(t *testing.T) {
	c := chartOf(busyRun())
	for k, want := range map[kind][][2]clock.Instant{
		belief:  {{ms(2100), ms(8410)}, {ms(6400), ms(6900)}, {ms(9000), ms(10000)}, {ms(12000), ms(14000)}},
		elected: {{ms(16000), ms(16500)}},
		session: {{ms(305), ms(17000)}, {ms(735), ms(30000)}, {ms(1165), ms(30000)}},
		running: {{0, ms(30000)}, {0, ms(400)}, {0, ms(12500)}, {ms(15000), ms(30000)}},
		leading: {{ms(400), ms(11000)}, {ms(12500), ms(30000)}},
	} {
		require.ElementsMatch(t, want, of(c, k), looks[k].label)
	}
	require.Equal(t, []float64{8.4, 22}, []float64{c.faults[0].to, c.faults[1].to}, "healing ends the second")
	require.Len(t, of(c, accepted), 2)
	require.Len(t, of(c, refused), 1)
	require.Len(t, of(c, unanswered), 1)
	require.Len(t, of(c, phantom), 1)
}

func TestABeliefThatIsNeverReleasedLastsToTheEnd(t *testing.T) {
	l := &history.Log{}
	done(l, 1, 2, history.Op{Client: 1, Kind: history.Acquire, Status: history.OK})
	done(l, 5, 5, history.Op{Client: 2, Kind: history.Acquire, Status: history.Fail})
	done(l, 9, 9, history.Op{Client: 2, Kind: history.Wire, Status: history.OK})
	require.Equal(t, [][2]clock.Instant{{ms(2), ms(9)}}, of(chartOf(&outcome.Outcome{History: l}), belief))
}

func TestABeliefEndsWithTheLifeThatHeldIt(t *testing.T) {
	l := &history.Log{}
	done(l, 1, 2, history.Op{Client: 1, Kind: history.Acquire, Status: history.OK})
	l.Fact(history.Fact{Kind: history.ClientStopped, Client: 2, At: ms(3)})
	l.Fact(history.Fact{Kind: history.ClientStopped, Client: 1, At: ms(4)})
	done(l, 8, 9, history.Op{Client: 1, Kind: history.Acquire, Status: history.OK})
	l.Fact(history.Fact{Kind: history.ClientStopped, Client: 1, At: ms(11)})
	require.Equal(t, [][2]clock.Instant{{ms(2), ms(4)}, {ms(9), ms(11)}}, of(chartOf(&outcome.Outcome{History: l}), belief))
}

func TestFaultsOfOneNameAreAllPaired(t *testing.T) {
	l := &history.Log{}
	for i, k := range []history.FactKind{history.FaultOff, history.FaultOn, history.FaultOn, history.FaultOff, history.FaultOff} {
		l.Fact(history.Fact{At: ms(i), Kind: k, Note: "slow"})
	}
	f := faultsOf(l, ms(9))
	require.Equal(t, []float64{0.001, 0.003, 0.002, 0.004}, []float64{f[0].from, f[0].to, f[1].from, f[1].to})
}

func TestTheWaitForARetransmissionIsShown(t *testing.T) {
	l := &history.Log{}
	for i, k := range []history.FactKind{history.BackoffBegan, history.BackoffBegan, history.BackoffEnded} {
		l.Fact(history.Fact{At: ms(1000 * (i + 1)), Kind: k})
	}
	require.Equal(t, []faultBar{{name: "TCP waits to retransmit", from: 1, to: 3}}, faultsOf(l, ms(9000)))
}

func TestABeliefNamesAllLocksThatAreHeld(t *testing.T) {
	l := &history.Log{}
	done(l, 1, 2, history.Op{Client: 1, Kind: history.Acquire, Name: "a", Status: history.OK})
	done(l, 3, 4, history.Op{Client: 1, Kind: history.Acquire, Name: "b", Status: history.OK})
	done(l, 5, 6, history.Op{Client: 1, Kind: history.Release, Name: "b", Status: history.OK})
	done(l, 7, 7, history.Op{Client: 1, Kind: history.Lost, Name: "a", Status: history.OK})
	require.Equal(t, []mark{
		{kind: belief, from: ms(2), to: ms(4), name: "a"}, {kind: belief, from: ms(4), to: ms(5), name: "a, b"}, {kind: belief, from: ms(5), to: ms(7), name: "a"},
	}, slices.DeleteFunc(chartOf(&outcome.Outcome{History: l}).marks, func(m mark) bool { return m.kind != belief }))
}

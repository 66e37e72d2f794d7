package registers

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/checkers/linear"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/edn"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// drawn is any history of three clients with few values, right or wrong.
func drawn(t *rapid.T) *history.Log {
	l := &history.Log{}
	open := map[int]history.Handle{}
	value := func() int { return rapid.IntRange(1, 3).Draw(t, "value") }
	for range rapid.IntRange(1, 14).Draw(t, "events") {
		client := rapid.IntRange(1, 3).Draw(t, "client")
		if h, busy := open[client]; busy {
			delete(open, client)
			status := rapid.SampledFrom([]history.Status{history.OK, history.OK, history.Unknown, history.Fail}).Draw(t, "status")
			l.Return(h, 0, status, func(op *history.Op) {
				if op.Kind == edn.RegisterRead {
					op.Text = fmt.Sprint(value())
				}
			})
			continue
		}
		op := history.Op{Client: client, Name: "register", Kind: rapid.SampledFrom([]history.Kind{edn.RegisterRead, edn.RegisterWrite, edn.CompareAndSet}).Draw(t, "kind")}
		switch op.Kind {
		case edn.RegisterWrite:
			op.Text = fmt.Sprint(value())
		case edn.CompareAndSet:
			op.Text = fmt.Sprintf("%d -> %d", value(), value())
		}
		open[client] = l.Call(0, op)
	}
	return l
}

// To leave out what nobody can have noticed changes no verdict.
func TestNarrowingChangesNoVerdict(t *testing.T) {
	asTheyAre := model(func(steps []*linear.Step[content]) []*linear.Step[content] { return steps })
	rapid.Check(t, func(t *rapid.T) {
		l := drawn(t)
		require.Equal(t, asTheyAre.Check(l).Verdict, Model().Check(l).Verdict)
	})
}

// A write of which nobody knows the outcome keeps a long history from being judged only if it matters
// until the end.
func TestALongHistoryWithAnUnknownWrite(t *testing.T) {
	l := &history.Log{}
	do := func(client int, kind history.Kind, s history.Status, text string) {
		l.Return(l.Call(0, history.Op{Client: client, Kind: kind, Name: "register", Text: text}), 0, s, nil)
	}
	do(1, edn.RegisterWrite, history.Unknown, "lost")
	for i := range 12_000 {
		do(2, edn.RegisterWrite, history.OK, fmt.Sprint(i))
	}
	require.Equal(t, outcome.Pass, Model().Check(l).Verdict)
	do(2, edn.RegisterRead, history.OK, "7")
	require.Equal(t, outcome.Fail, Model().Check(l).Verdict)
}

// A lost write that somebody has seen is over by then, so that the search can cut the history behind it.
func TestWhatWasSeenHasHappened(t *testing.T) {
	step := func(kind history.Kind, value string, call, ret uint64) *linear.Step[content] {
		return &linear.Step[content]{Op: &history.Op{Kind: kind, Text: value}, Call: call, Return: ret}
	}
	lost := step(edn.RegisterWrite, "2", 3, 99)
	lost.Maybe = true
	narrow([]*linear.Step[content]{step(edn.RegisterWrite, "1", 1, 2), lost, step(edn.RegisterRead, "2", 4, 9), step(edn.RegisterRead, "2", 5, 6)})
	require.False(t, lost.Maybe)
	require.EqualValues(t, 6, lost.Return)
}

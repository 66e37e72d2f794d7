package registers

import (
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/edn"
	"github.com/zoobreak/zoobreak/history/outcome"
)

func TestBothSearchesAgree(t *testing.T) {
	t.Parallel()
	long := checkers.New(Rule.Checker, []checkers.Rule{Rule}, examineLong)
	rapid.Check(t, func(t *rapid.T) {
		l := drawn(t)
		require.Equal(t, model(narrow).Check(l).Verdict == outcome.Fail, long.Check(l).Verdict == outcome.Fail)
	})
}

func TestALongHistoryNeedsNoQuietMoment(t *testing.T) {
	t.Parallel()
	l := &busy(12_000, 10).registers
	require.Equal(t, outcome.Pass, Model().Check(l).Verdict)
	l.Return(l.Call(0, history.Op{Client: 1, Kind: edn.RegisterRead, Name: "r", Text: "0"}), 0, history.OK, nil)
	c := Model().Check(l)
	require.Equal(t, outcome.Fail, c.Verdict)
	require.Equal(t, "LIN-register: register.read", c.Findings[0].Signature)
}

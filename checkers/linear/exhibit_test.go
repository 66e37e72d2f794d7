package linear

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

func TestWhatHasNoOrderIsChosen(t *testing.T) {
	other := func(op history.Op) history.Op { op.Name = "/other"; return op }
	models, s := []checkers.Checker{nil, Queue(), Lock()}, &story{}
	_, ok := Choose(models, &s.Log, nil)
	require.False(t, ok)
	chosen := func(object string, verdict outcome.Verdict, evidence ...uint64) Exhibit {
		x, _ := Choose(models, &s.Log, evidence)
		require.Equal(t, []any{object, verdict}, []any{x.Object, x.Verdict})
		return x
	}
	s.did(acquire(1, 1), release(1), acquire(2, 2), other(acquire(1, 3)))
	chosen("/it", outcome.Pass)
	chosen("/other", outcome.Pass, s.Ops[3].Call)
	s.did(other(acquire(2, 4)))
	x := chosen("/other", outcome.Fail, s.Ops[0].Call)

	var page bytes.Buffer
	require.NoError(t, x.Draw(&page, []Annotation{{Lane: "long ago", To: 1}, {Lane: "server 1", Text: "</script><b>", To: 99}}))
	require.Contains(t, page.String(), `"Tag":"server 1"`)
	require.NotContains(t, page.String(), "long ago")
	require.NotContains(t, page.String(), "</script><b>")
	require.NotContains(t, page.String(), "#34;", "steps are shown as text")
}

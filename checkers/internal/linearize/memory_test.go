package linearize

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestLargeStatesEndTheSearch(t *testing.T) {
	var p Problem[int]
	for i := range uint64(10) {
		p.Ops = append(p.Ops, Op[int]{Call: 2*i + 1, Return: 2*i + 2, Step: func(n int) (int, bool) { return n + 1, true }})
	}
	require.Equal(t, Linearizable, Check(p).Verdict)
	p.Size = func(int) int { return maxStateBytes / 4 }
	require.Equal(t, Result{Verdict: Undecided, Stuck: 4, Last: 3, TooLarge: true}, Check(p))
}

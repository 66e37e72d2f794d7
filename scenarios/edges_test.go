package scenarios_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/library"
)

// What ends, ends well: epochs run out of zxids, leaders resign for that and the next ones go
// on; what clients ask for behind the end of their session is refused.
func TestEpochsEndWithTheirZxids(t *testing.T) {
	s := library.Edges()
	full, short, behind := 0, 0, 0
	for seed := uint64(1); seed <= 4; seed++ {
		p := s.Draw(seed)
		if p.Knobs.FirstCounter > 0 {
			short++
		}
		for _, op := range p.Ops {
			if op.Do == "close" {
				behind += len(op.Send)
			}
		}
		out := mustRun(t, s, p, scenarios.Options{History: true})
		require.Equal(t, outcome.Pass, out.Verdict, "seed %d: %s %v", seed, out.Reason, out.Findings())
		for _, f := range out.History.Facts {
			if f.Kind == history.Role && strings.HasSuffix(f.Note, "its epoch has no zxids left") {
				full++
				require.Positive(t, p.Knobs.FirstCounter)
			}
		}
	}
	require.Positive(t, full)
	require.Greater(t, short, 0)
	require.Less(t, short, 4)
	require.Positive(t, behind)
}

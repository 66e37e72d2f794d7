package scenarios_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/model"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/library"
	raw "github.com/zoobreak/zoobreak/workloads/wire"
)

// Members change in every run, by every kind of change, and the service bears it.
func TestMembersChange(t *testing.T) {
	s := scenarios.Reconfig()
	changed, marks := 0, map[string]int{}
	for seed := uint64(1); seed <= 12; seed++ {
		out := mustRun(t, s, s.Draw(seed), scenarios.Options{History: true})
		require.Equal(t, outcome.Pass, out.Verdict, "seed %d: %v", seed, out.Checks)
		for _, f := range out.History.Facts {
			if f.Kind == history.Configured && f.Zxid.Counter() > 0 {
				changed++
			}
		}
		for name, count := range out.Marks {
			marks[name] += count
		}
	}
	require.Greater(t, changed, 100)
	for _, often := range []string{"reconfig: leader hands over", "reconfig: leads without election", "reconfig: role changed", "reconfig: no quorum in sync"} {
		require.NotZero(t, marks[often], often)
	}
}

// While members change two quorums count: who forgets either is found at the commit that
// breaks it, in a few seeds.
func TestEachHalfOfAChangeIsNeeded(t *testing.T) {
	t.Parallel()
	slowtest.Mark(t)
	s := scenarios.Reconfig()
	for _, bug := range []string{"reconfig-by-old-quorum", "reconfig-by-new-quorum"} {
		t.Run(bug, func(t *testing.T) {
			for seed := uint64(1); seed <= 100; seed++ {
				p := s.Draw(seed)
				p.Bugs = []string{bug}
				out := mustRun(t, s, p, scenarios.Options{})
				if _, found := out.Find("committed-log-durability: not on a quorum"); !found {
					continue
				}
				_, found := out.Find("config-agreement: not on both quorums")
				require.True(t, found, "seed %d", seed)
				without := mustRun(t, s, s.Draw(seed), scenarios.Options{})
				require.Equal(t, outcome.Pass, without.Verdict, "seed %d fails without the bug, too", seed)
				return
			}
			t.Fatal("100 seeds do not show the bug")
		})
	}
}

// Raw clients change the members and look at them, and the model knows what they must see:
// told another rule, it finds what the servers do wrong.
func TestTheModelJudgesChangesOfMembers(t *testing.T) {
	t.Parallel()
	slowtest.Mark(t)
	s := library.WireReconfig()
	for seed := uint64(1); seed <= 4; seed++ {
		out := mustRun(t, s, s.Draw(seed), scenarios.Options{})
		require.Equal(t, outcome.Pass, out.Verdict, "seed %d: %v", seed, out.Checks)
	}
	for shape, cfg := range map[string]model.Config{
		"O16-semantic-model: reconfig ends otherwise": {SuperDigest: raw.SuperDigest, Members: []string{"server.1=server-1:2888:3888"}},
		"O16-semantic-model: reconfig":                {SuperDigest: raw.SuperDigest, Reconfig: true, Members: []string{"server.9=server-9:2888:3888;1"}},
	} {
		s := library.WireReconfig()
		s.Checkers = []checkers.Checker{checkers.Replies(cfg, func(int) string { return "10.0.1.1" })}
		found := false
		for seed := uint64(1); seed <= 4; seed++ {
			_, ok := mustRun(t, s, s.Draw(seed), scenarios.Options{}).Find(shape)
			found = found || ok
		}
		require.True(t, found, shape)
	}
}

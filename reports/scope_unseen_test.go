package reports_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/declared"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/reports"
)

func TestAPassClaimsOnlyWhatItSaw(t *testing.T) {
	after := func(times int) (checked, unchecked string) {
		s := reports.ScopeOf(outcome.Endings{{Role: "worker"}}, nil, map[string]int{"clients": 1, "belief": 5, "grants": 5})
		s = s.WithTransactions(map[string]int{declared.Reconnected: times, declared.Contended: times})
		return strings.Join(s.Checked, "\n"), strings.Join(s.Unchecked, "\n")
	}
	checked, unchecked := after(0)
	require.Equal(t, "clients leak no connections", checked)
	require.Regexp(t, `(?s)reconnect.*mutual exclusion`, unchecked)

	checked, unchecked = after(1)
	require.Regexp(t, `(?s)clients reconnect.*no two clients.*one leader or holder`, checked)
	require.NotRegexp(t, `reconnect|mutual exclusion`, unchecked)
}

func TestAPassOfJobsSpeaksOfJobs(t *testing.T) {
	scope := func(kind string) *reports.Scope {
		workers := outcome.Declared{{Role: "worker", Kinds: map[string]int{kind: 3}}}
		return reports.ScopeOf(outcome.Endings{{Role: "worker"}}, workers, map[string]int{"workload": 3, "acknowledged": 3})
	}
	require.Equal(t, "a lost write", scope("acquired").Covers)

	s := scope("done")
	require.Contains(t, s.Checked, "every accepted job is done, and none that was not submitted")
	require.NotRegexp(t, "writ|value", strings.Join(s.Checked, "\n")+s.Covers+s.Worded(reports.LostWrites))
	s.DisclaimLosses()
	require.Empty(t, s.Checked)
	require.Contains(t, s.Unchecked, "whether jobs are lost: this test cannot show that")

	s = scope("done")
	s.Withdraw([]string{"workload", "acknowledged"})
	require.Empty(t, s.Checked)
}

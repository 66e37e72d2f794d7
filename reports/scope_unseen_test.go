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

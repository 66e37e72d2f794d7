package main_test

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

func TestSettleGivesAConditionOfARealProcessMoreTime(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	const script = `echo "zoobreak: eventually done false"; sleep $1; echo "zoobreak: eventually done true"; sleep 9999`
	dir, zoobreak := programsIn(t, map[string]string{"slow.sh": script})
	expect := func(code int, seconds string, command ...string) {
		t.Helper()
		r := zoobreak(append(command, "--clients=1", "--", "sh", "slow.sh", seconds)...)
		require.Equal(t, code, r.code, "%s%s", r.out, r.err)
	}
	expect(0, "120", "run", "--no-faults", "--settle=3m")
	expect(1, "300", "run", "--no-faults", "--settle=3m")
	expect(0, "50", "run", "--no-faults", "--settle=15s")
	expect(0, "120", "hunt", "--no-faults", "--seeds=1", "--settle=3m", "--plans=kept", "--out=expected", "--shrink=0", "--expect=done")
	expect(1, "120", "hunt", "--no-faults", "--seeds=1", "--shrink=0")

	plans, err := filepath.Glob(filepath.Join(dir, "zoobreak-out/*/plan.json"))
	require.NoError(t, err)
	require.Len(t, plans, 1)
	plan, err := os.ReadFile(plans[0])
	require.NoError(t, err)
	older := regexp.MustCompile(`"engine": *\d+`).ReplaceAll(plan, []byte(`"engine": 11`))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "older.json"), older, 0o666))
	expect(1, "120", "run", "--plan=older.json", "--settle=3m")
}

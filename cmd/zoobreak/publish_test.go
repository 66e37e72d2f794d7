package main_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestTheFindingsOfOneRunShareItsFiles(t *testing.T) {
	if withRedis(t) == nil {
		return
	}
	// Each append goes to the wrong end, and some go there twice.
	const mistake = `calls = [c.replace("rpush", "lpush") + (c[-5:] if c.endswith("3") else "") for c in calls]`
	file := syncedRedis + noFaults + strings.Replace(redisTransactions, "MISTAKE", mistake, 1)
	dir, zoobreak := programsIn(t, map[string]string{"lists.yaml": file})
	r := zoobreak("hunt", "lists.yaml", "--workers", "1", "--seeds", "1..1", "--shrink", "4", "--out", "out")
	require.Equal(t, 1, r.code, r.out+r.err)
	assert.Regexp(t, `directory\n.* duplicate-value: `, r.out, "the most basic anomaly is first")

	histories, _ := filepath.Glob(filepath.Join(dir, "out", "*", "history.jsonl"))
	require.Greater(t, len(histories), 2, r.out)
	first, _ := os.Stat(histories[0])
	for _, history := range histories {
		info, _ := os.Stat(history)
		assert.True(t, os.SameFile(first, info), history)
	}

	for _, history := range histories {
		finding := filepath.Dir(history)
		name := filepath.Join("out", filepath.Base(finding))
		before, _ := os.ReadFile(filepath.Join(finding, "report.html"))
		require.Zero(t, zoobreak("report", name).code)
		after, _ := os.ReadFile(filepath.Join(finding, "report.html"))
		assert.True(t, string(before) == string(after), "%s gives another report from its own files", name)
		assert.Equal(t, 1, zoobreak("replay", name, "--", "lists.yaml").code)
		require.NoError(t, os.RemoveAll(finding))
	}
}

package main_test

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Where guests cannot run exactly, they run all the same, and it is said; unless nothing else will do.
func TestTierBIsNotGivenUpSilently(t *testing.T) {
	why := "building the deterministic runtime needs Go, and the go command is not on PATH"
	t.Setenv("PATH", filepath.Dir(binary))
	t.Setenv("ZOOBREAK_TIER", "")
	r := zoobreak(t, "run", "lock-calm", "--seed", "1")
	require.Equal(t, 0, r.code, r.err)
	require.Equal(t, "zoobreak: warning: running on the stock Go runtime, where a replay may differ: "+why+
		"\n  Kind:     toolchain-limit (weakens the test)\n", r.err)
	require.Contains(t, r.out, "stock Go runtime")
	r = zoobreak(t, "run", "lock-calm", "--seed", "1", "--tier", "B")
	require.Equal(t, 64, r.code)
	require.Contains(t, r.err, "zoobreak: --tier B: "+why)
	r = zoobreak(t, "run", "servers", "--seed", "1", "--tier", "B")
	require.Equal(t, 0, r.code, "there are no guests: "+r.err)
	require.Empty(t, r.err)
}

// The first hunt prints a finding before it builds its tier B copy, which here has no place to go.
func TestAFindingComesBeforeTheSecondBuild(t *testing.T) {
	long(t)
	built, err := exec.Command("go", "env", "GOCACHE").Output()
	require.NoError(t, err)
	cache := t.TempDir()
	t.Setenv("GOCACHE", strings.TrimSpace(string(built)))
	t.Setenv("XDG_CACHE_HOME", cache)
	write(t, filepath.Join(cache, "zoobreak", "bin"), "")
	r := zoobreak(t, "hunt", "--tier", "B") // outside the checkout
	require.Contains(t, r.err, "building a deterministic copy of zoobreak")
	require.Regexp(t, `(?s)^previewing lock on the stock Go runtime: .*\nLost update under a lock, rule ME-effect \[limitation\].*stock Go runtime`, r.out)
}

func TestMistakesAboutTiers(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		args     []string
		sentence string
	}{
		{[]string{"run", "lock", "--seed", "1", "--tier", "C"}, `--tier is "C"; it must be A or B`},
		{[]string{"hunt", "lock", "--schedule", "lifo"}, `--schedule: "lifo" is no schedule; write fifo, `},
		{[]string{"test", "--tier", "C"}, `--tier is "C"; it must be A or B`},
		{[]string{"test", "--schedule=lifo"}, `--schedule: "lifo" is no schedule; write fifo, `},
		{[]string{"test", "--seeds", "7"}, `--seeds "7" is not a range`},
		{[]string{"test", "./...", "--seeds"}, `--seeds needs a value`},
	} {
		r := zoobreak(t, c.args...)
		require.Equal(t, 64, r.code, c.args)
		require.Contains(t, r.err, c.sentence)
	}
}

func TestEnvIsForAShell(t *testing.T) {
	t.Parallel()
	r := zoobreak(t, "env")
	require.Equal(t, 0, r.code, r.err)
	require.Regexp(t, `(?m)^export GOROOT='.+'$`, r.out)
	require.Regexp(t, `(?m)^export GOFLAGS='.*-tags=\S*zoobreak_exact -overlay=.+overlay\.json'$`, r.out)
}

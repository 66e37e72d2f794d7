package main_test

import (
	"os"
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
	require.Equal(t, "zoobreak: warning: running on the stock Go runtime, without exact replays, simulated net and os, "+
		"and the pauses, kills, clock faults and slowness of Go programs: "+why+
		"\n  Kind:     machine-limit (note)\n", r.err)
	require.Contains(t, r.out, "stock Go runtime")
	r = zoobreak(t, "run", "lock-calm", "--seed", "1", "--tier", "B")
	require.Equal(t, 64, r.code)
	require.Contains(t, r.err, "zoobreak: --tier B: "+why)
	r = zoobreak(t, "run", "servers", "--seed", "1", "--tier", "B")
	require.Equal(t, 0, r.code, "there are no guests: "+r.err)
	require.Empty(t, r.err)
}

// laterGo is a go command of a release that no edit fits. For go test it prints the tier that the tests would be asked for.
const laterGo = `#!/bin/sh
case "$*" in
"env -json"*) echo '{"GOVERSION": "go1.99.0", "GOROOT": "/nowhere"}' ;;
"env GOVERSION") echo go1.99.0 ;;
test*) echo "tier: $ZOOBREAK_TIER" ;;
esac
`

func useALaterGo(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "go"), []byte(laterGo), 0o777))
	t.Setenv("PATH", dir)
	t.Setenv("ZOOBREAK_TIER", "")
}

// Each test then says itself that it has no copy, and what it loses.
func TestALaterGoLeavesTheChoiceToTheTests(t *testing.T) {
	useALaterGo(t)
	r := zoobreak(t, "test", ".")
	require.Equal(t, 0, r.code, r.err)
	require.Equal(t, "tier: \n", r.out)
	require.Equal(t, "tier: A\n", zoobreak(t, "test", "--tier", "A", ".").out)
	require.Contains(t, zoobreak(t, "test", "--tier", "B", ".").err, "go1.99.0 is not supported")
}

func TestAModeThatALaterGoLacksLeavesAStrictHuntWithoutAVerdict(t *testing.T) {
	useALaterGo(t)
	for warning, args := range map[string][]string{
		"slowness of Go programs: go1.99.0 is not supported": {"hunt", "lock-calm", "--seeds", "1..1", "--workers", "1"},
		"cannot read the coverage counters of go1.99.0":      {"hunt", "servers", "--seeds", "1..1", "--workers", "1", "--cover"},
	} {
		for _, c := range []struct {
			strict, accept string
			code           int
		}{{"1", "", 2}, {"2", "", 2}, {"1", "toolchain-limit", 0}} {
			t.Setenv("ZOOBREAK_STRICT", c.strict)
			t.Setenv("ZOOBREAK_ACCEPT", c.accept)
			r := zoobreak(t, args...)
			require.Equal(t, c.code, r.code, "%v, %+v: %s", args, c, r.err)
			require.Contains(t, r.err, warning)
		}
	}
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

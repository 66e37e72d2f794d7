package main_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

const calmPair = `{
  "scenario": 1,
  "name": "calm-pair",
  "summary": "two servers, of which nobody expects much",
  "like": "servers",
  "servers": 2,
  "clients": 1,
  "faults": {"max": 0},
  "fixed": {"bugs": ["ack-before-sync"]},
  "expects": "committed-log-durability"
}`

// A scenario from a file is run, hunted and replayed as a built-in one is; what it expects is no failure.
func TestAScenarioFromAFile(t *testing.T) {
	t.Parallel()
	slowtest.Mark(t)
	dir := t.TempDir()
	file := filepath.Join(dir, "pair.json")
	write(t, file, calmPair)
	r := zoobreakIn(t, dir, "run", "pair.json")
	require.Equal(t, 1, r.code, r.err)
	require.Contains(t, r.out, "FAIL  calm-pair, seed 1\n")

	r = zoobreakIn(t, dir, "hunt", "pair.json", "--seeds", "1..4", "-v")
	require.Zero(t, r.code, r.err)
	require.Contains(t, r.out, "hunting calm-pair: two servers, of which nobody expects much")
	require.Contains(t, r.out, "In one line:   none, because the scenario is a file; keep the directory")
	found, err := filepath.Glob(filepath.Join(dir, "zoobreak-out/calm-pair-committed-log-durability-*"))
	require.NoError(t, err)
	require.Len(t, found, 1)

	require.NoError(t, os.Remove(file))
	r = zoobreakIn(t, dir, "replay", found[0])
	require.Equal(t, 1, r.code, r.err)
	require.Contains(t, r.out, "reproduced:\nCommit without a durable quorum, rule committed-log-durability [bug]")

	write(t, file, strings.Replace(calmPair, `"fixed": {"bugs": ["ack-before-sync"]},`, "", 1))
	r = zoobreakIn(t, dir, "hunt", "pair.json", "--seeds", "1..4")
	require.Equal(t, 1, r.code, r.err)
	require.Contains(t, r.err, "committed-log-durability is expected to be violated, but none of 4 runs violates it")

	write(t, file, strings.Replace(calmPair, `"clients": 1`, `"clints": 1`, 1))
	r = zoobreakIn(t, dir, "run", "pair.json")
	require.Equal(t, 64, r.code)
	require.Contains(t, r.err, "zoobreak: pair.json: line 7, clints: there is no such field; there are ")
}

func TestEachFileOfAHuntKeepsItsAcceptances(t *testing.T) {
	t.Parallel()
	slowtest.Mark(t)
	dir := t.TempDir()
	for name, key := range map[string]string{"a": "accept", "b": "accept", "c": "x-nothing"} {
		write(t, filepath.Join(dir, name+".json"), strings.NewReplacer("calm-pair", "pair-"+name, `"expects"`, `"`+key+`"`).Replace(calmPair))
	}
	for _, c := range []struct {
		args string
		code int
	}{{"a.json b.json", 0}, {"a.json c.json", 1}, {"c.json a.json", 1}, {"a.json c.json --accept committed-log-durability", 0}} {
		r := zoobreakIn(t, dir, strings.Fields("hunt --seeds 1..2 --shrink 0 --keep-going --result r.json "+c.args)...)
		merged := zoobreakIn(t, dir, "merge", "r.json")
		require.Equal(t, []int{c.code, c.code}, []int{r.code, merged.code}, "%s\n%s%s", c.args, r.out, r.err)
		require.NotContains(t, r.err, "together with others")
		require.NotContains(t, r.out+merged.out, "zoobreak-out/pair-a-", c.args)
		require.Equal(t, c.code == 1, strings.Contains(r.out, "zoobreak-out/pair-c-"), r.out)
	}
}

func TestAHuntRefusesToExpectAnUnknownRule(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	write(t, filepath.Join(dir, "pair.json"), strings.Replace(calmPair, "committed-log", "commited-log", 1))
	r := zoobreakIn(t, dir, "hunt", "pair.json", "--seeds", "1..1")
	require.Equal(t, 64, r.code, r.err)
	require.Contains(t, r.err, `line 10, expects: no rule is called "commited-log-durability"`)
	require.Equal(t, 1, zoobreakIn(t, dir, "run", "pair.json").code, "the file still runs")
}

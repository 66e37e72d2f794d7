package main_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

func projectWithRules() map[string]string {
	return map[string]string{
		"app.yaml": "roles: [{name: app, count: 1, command: sh main.sh}]\nchecker: sh check.sh",
		"check.sh": `printf 'zoobreak-checker 1\nalways p\nready\n' >&4; . ./limit.sh; while read -r call <&3; do echo ok >&4; done`,
		"limit.sh": "LIMIT=1",
		"main.sh":  "[ app.c -nt app ]; . ./rules.sh; echo zoobreak: always rules-hold $HOLDS; exec sleep 1000",
		"rules.sh": "HOLDS=true",
		"app.c":    "only its time is read",
	}
}

func TestShardsMergeOnlyWithoutAnEdit(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	shard := func(which, edited, content string) string {
		files := projectWithRules()
		files[edited] = content
		dir, zoobreak := programsIn(t, files)
		zoobreak("hunt", "app.yaml", "--seeds=1..4", "--workers=1", "--shard", which, "--result=shard.json")
		return filepath.Join(dir, "shard.json")
	}
	first := shard("1/2", "README", "one")
	merge := func(second string) string {
		r := zoobreakIn(t, t.TempDir(), "merge", first, second)
		return r.out + r.err
	}
	require.Regexp(t, `4 seeds \(\d runs\) from 2 files`, merge(shard("2/2", "README", "another")))
	require.Contains(t, merge(shard("2/2", "rules.sh", "HOLDS=true; NEW=1")), "the checksum of rules.sh differs")
	require.Contains(t, merge(shard("2/2", "limit.sh", "LIMIT=2")), "the checksum of limit.sh differs")
	require.Contains(t, merge(shard("2/2", "app.c", "edited")), "the checksum of app.c differs")
	require.Contains(t, merge(shard("2/2", "app.yaml", "roles: [{name: app, count: 1, command: sh main.sh -x}]\nchecker: sh check.sh")), "the scenario app differs")
}

func TestAHuntStartsOverAfterAnEdit(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	dir, _ := programsIn(t, projectWithRules())
	interruptedHunt := func(flags ...string) string {
		var stderr strings.Builder
		c := exec.Command(binary, "hunt", "app.yaml", "--seeds=1..1000000", "--workers=1", "--shrink=0", "--resume")
		c.Args, c.Dir, c.Stderr = append(c.Args, flags...), dir, &stderr
		stdout, err := c.StdoutPipe()
		require.NoError(t, err)
		require.NoError(t, c.Start())
		defer c.Process.Kill()
		stdout.Read(make([]byte, 1)) // it has opened its journal by then
		require.Eventually(t, func() bool {
			pages, _ := filepath.Glob(filepath.Join(dir, "zoobreak-out", "journal-*", "*.gz"))
			return len(pages) > 0
		}, 5*time.Minute, 20*time.Millisecond)
		c.Process.Kill()
		c.Wait()
		return stderr.String()
	}
	interruptedHunt()
	require.Contains(t, interruptedHunt(), "resuming")
	require.NoError(t, os.WriteFile(filepath.Join(dir, "rules.sh"), []byte("HOLDS=true; NEW=1"), 0o666))
	require.Regexp(t, "starting over: .*rules.sh has changed", interruptedHunt())
	require.NoError(t, os.WriteFile(filepath.Join(dir, "limit.sh"), []byte("LIMIT=2"), 0o666))
	require.Regexp(t, "starting over: .*limit.sh has changed", interruptedHunt())

	withoutChecker := "roles: [{name: app, count: 1, finish: true, command: sleep 1}]"
	require.NoError(t, os.WriteFile(filepath.Join(dir, "app.yaml"), []byte(withoutChecker), 0o666))
	require.NoError(t, os.RemoveAll(filepath.Join(dir, "zoobreak-out")))
	interruptedHunt()
	require.Contains(t, interruptedHunt(), "resuming")
	require.Contains(t, interruptedHunt("--time-limit=5s"), "starting over")
}

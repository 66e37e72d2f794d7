package main_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAHuntReplacesOnlyItsOwnResults(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	hunt := []string{"hunt", "naive-b13", "--shrink", "0", "--workers", "1", "--out", "."}
	for range 2 { // the directory has no mark, like one of an early release
		require.Equal(t, 1, zoobreakIn(t, dir, hunt...).code)
		require.Zero(t, zoobreakIn(t, dir, "report", ".").code)
	}
	require.NoFileExists(t, filepath.Join(dir, ".gitignore"))
	findings, _ := filepath.Glob(filepath.Join(dir, "naive-b13-*"))
	require.Len(t, findings, 1)

	for name, command := range map[string][]string{
		"index.html": hunt, "campaign.json": hunt, filepath.Base(findings[0]): hunt,
		"faults-by-state.svg": {"report", "."}, "servers-calm-seed-1": {"run", "servers-calm", "--seed", "1", "--out", "."},
	} {
		file, aside := filepath.Join(dir, name), filepath.Join(dir, "aside")
		os.Rename(file, aside) // that of the run is not there
		require.NoError(t, os.WriteFile(file, []byte("mine"), 0o666))
		require.Contains(t, zoobreakIn(t, dir, command...).err, name+" exists, and zoobreak did not write it")
		require.Equal(t, "mine", contents(t, file))
		require.NoError(t, os.Remove(file))
		os.Rename(aside, file)
	}
	write(t, filepath.Join(dir, "hunt.json"), "mine")
	require.Equal(t, 1, zoobreakIn(t, dir, hunt...).code)
	require.Equal(t, "mine", contents(t, dir, "hunt.json"))
}

func TestTwoFilesWithOneNameAreRefused(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	for _, file := range []string{"a.yaml", "b.yaml"} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, file), []byte("scenario: 1\nname: same\nlike: servers-calm\n"), 0o666))
	}
	require.Contains(t, zoobreakIn(t, dir, "hunt", "a.yaml", "b.yaml", "--seeds", "1").err, "a.yaml and b.yaml are both called same")
	require.Zero(t, zoobreakIn(t, dir, "hunt", "a.yaml", "./a.yaml", "--seeds", "1").code)
}

func TestEachGameHasItsOwnFile(t *testing.T) {
	t.Parallel()
	out := t.TempDir()
	for _, moves := range []string{"", "next A\npause A 1\n", ""} {
		c := exec.Command(binary, "play", "naive-b13", "--out", out)
		c.Stdin = strings.NewReader(moves + "end\nquit\n")
		require.Contains(t, run(t, c).out, "Saved.")
	}
	games, _ := filepath.Glob(filepath.Join(out, "play-*"))
	require.Len(t, games, 2)
}

package main_test

import (
	"encoding/json"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/reports"
)

// Ui begins before there is anything to see, shows what a hunt leaves, and ends when it is told to.
func TestUIShowsAHunt(t *testing.T) {
	t.Parallel()
	long(t)
	dir := t.TempDir()
	require.Contains(t, zoobreakIn(t, dir, "ui").err, "there is no directory zoobreak-out")
	require.NoError(t, os.Mkdir(filepath.Join(dir, "zoobreak-out"), 0o777))
	c := exec.Command(binary, "ui")
	c.Dir = dir
	s := begin(t, c)
	require.Regexp(t, `^http://127\.0\.0\.1:\d+/[A-Z2-7]{26}/$`, s.connect)

	r := zoobreakIn(t, dir, "hunt", "naive-b13", "-v", "--seeds", "7..7")
	require.Equal(t, 1, r.code, r.err)
	b, err := os.ReadFile(filepath.Join(dir, "zoobreak-out", reports.ProgressFile))
	require.NoError(t, err)
	var p reports.Progress
	require.NoError(t, json.Unmarshal(b, &p))
	require.Equal(t, reports.Over, p.State)
	require.Equal(t, 1, p.Runs)
	require.InDelta(t, 1, p.Share, 0)
	require.Equal(t, map[string]int{"ME-effect: update lost after session loss": 1}, p.Failing)
	require.Contains(t, r.out, strings.SplitN(p.Account, "\n", 2)[1], "it says what the terminal does")

	answer, err := http.Get(s.connect + "naive-b13-me-effect-789b/report.txt")
	require.NoError(t, err)
	defer answer.Body.Close()
	text, err := io.ReadAll(answer.Body)
	require.NoError(t, err)
	require.Contains(t, string(text), "breaks the rule here")
	require.Zero(t, s.end(syscall.SIGTERM))
}

func TestUISaysWhatIsWrong(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	file := filepath.Join(dir, "finding.json")
	require.NoError(t, os.WriteFile(file, []byte("{}"), 0o666))
	for want, args := range map[string][]string{
		"not a directory":        {"ui", file},
		"is one finding":         {"ui", dir},
		"--address: listen tcp:": {"ui", t.TempDir(), "--address", "nonsense"},
	} {
		r := zoobreakIn(t, dir, args...)
		require.Equal(t, 64, r.code, args)
		require.Contains(t, r.err, want)
	}
}

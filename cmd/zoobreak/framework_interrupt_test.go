package main_test

import (
	"bufio"
	"encoding/json"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// stoppedTest starts a hunt that would take minutes, and calls stop at the first line with a text.
func stoppedTest(t *testing.T, dir, at string, stop func(*os.Process, io.WriteCloser) error) (r struct{ Verdict, Headline, Report, Plan string }) {
	t.Helper()
	c := exec.Command(binary, strings.Fields("hunt --json --lifeline --plans p --for 5m --workers 1 --clients 1 -- sh test.sh")...)
	c.Dir = dir
	lifeline, err := c.StdinPipe()
	require.NoError(t, err)
	out, err := c.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, c.Start())
	for lines := bufio.NewScanner(out); lines.Scan(); {
		if stop != nil && strings.Contains(lines.Text(), at) {
			require.NoError(t, stop(c.Process, lifeline))
			stop = nil
		}
		require.NoError(t, json.Unmarshal(lines.Bytes(), &r))
	}
	require.Error(t, c.Wait())
	require.Nil(t, stop, "no line has %q", at)
	return r
}

func terminate(p *os.Process, _ io.WriteCloser) error { return p.Signal(syscall.SIGTERM) }

func TestAStoppedTestReportsItsFinding(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	for how, stop := range map[string]func(*os.Process, io.WriteCloser) error{
		"SIGTERM":           terminate,
		"a closed lifeline": func(_ *os.Process, lifeline io.WriteCloser) error { return lifeline.Close() },
	} {
		dir, _ := programsIn(t, map[string]string{"test.sh": innerTest, "broken": "yes"})
		r := stoppedTest(t, dir, " fails at T.java:7: ", func(p *os.Process, lifeline io.WriteCloser) error {
			pages, _ := filepath.Glob(filepath.Join(dir, "zoobreak-out", "*", "report.html"))
			require.NotEmpty(t, pages, "the report comes before the announcement")
			return stop(p, lifeline)
		})
		require.Equal(t, "fail", r.Verdict, how)
		require.Contains(t, r.Report, "best plan so far", how)
		require.FileExists(t, filepath.Join(dir, r.Plan), how)
	}
}

func TestAStoppedTestNeverPasses(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	dir, _ := programsIn(t, map[string]string{"test.sh": innerTest})
	r := stoppedTest(t, dir, `"progress"`, terminate)
	require.Equal(t, "undecided", r.Verdict)
	require.Contains(t, r.Headline, "the hunt was stopped")
}

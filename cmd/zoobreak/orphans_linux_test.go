package main_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// descendants returns the ids of all processes below one.
func descendants(pid string) (all []string) {
	lists, _ := filepath.Glob("/proc/" + pid + "/task/*/children")
	for _, list := range lists {
		children, _ := os.ReadFile(list) // the thread may have ended
		for _, child := range strings.Fields(string(children)) {
			all = append(append(all, child), descendants(child)...)
		}
	}
	return all
}

func isAlive(pid string) bool {
	status, err := os.ReadFile("/proc/" + pid + "/status")
	return err == nil && !strings.Contains(string(status), "(zombie)")
}

// hasLifeline reports whether a process has asked the kernel to kill a child at its end. It can ask only after the child has
// started, so a signal between the two leaves that child running.
func hasLifeline(pid string) bool {
	infos, _ := filepath.Glob("/proc/" + pid + "/fdinfo/*")
	return slices.ContainsFunc(infos, func(file string) bool {
		info, _ := os.ReadFile(file) // it may have been closed
		var position, flags int
		_, err := fmt.Sscanf(string(info), "pos: %d\nflags: %o", &position, &flags)
		return err == nil && flags&syscall.O_ASYNC != 0
	})
}

// isAsleep reports whether a process has become the sleep command. Dash drops an interrupt that reaches its child between
// vfork and exec, so the script that stands in for the go command can be interrupted only from then on.
func isAsleep(pid string) bool {
	name, _ := os.ReadFile("/proc/" + pid + "/comm") // it may have ended
	return string(name) == "sleep\n"
}

// None of these commands would end by itself within the test's bound. The go command is a script with a child, as the real
// one has a test binary.
func TestNoProcessOutlivesZoobreak(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	dir, _ := programsIn(t, map[string]string{
		"busy.yaml": "duration: 1h\nfaults: {max: 0}\nroles: [{name: busy, count: 2, command: 'while :; do /bin/true; done'}]\n",
		"go":        "#!/bin/sh\nsh -c 'sleep 999; true'; true\n",
	})
	require.NoError(t, os.Chmod(filepath.Join(dir, "go"), 0o777))
	for _, line := range []string{"run busy.yaml", "hunt --workers 1 busy.yaml", "test --tier A"} {
		for _, signal := range []syscall.Signal{syscall.SIGINT, syscall.SIGTERM, syscall.SIGKILL} {
			t.Run(fmt.Sprint(line, ", ", signal), func(t *testing.T) {
				c := exec.Command(binary, strings.Fields(line)...)
				c.Dir, c.Env = dir, slowtest.Env(t, "PATH="+dir+":/usr/bin:/bin")
				require.NoError(t, c.Start())
				defer c.Wait()
				defer c.Process.Kill()
				var below []string
				require.Eventually(t, func() bool {
					pid := fmt.Sprint(c.Process.Pid)
					below = descendants(pid)
					runsScript := strings.HasPrefix(line, "test")
					return len(below) >= 3 && hasLifeline(pid) && (!runsScript || slices.ContainsFunc(below, isAsleep))
				}, bound, 10*time.Millisecond)
				require.NoError(t, c.Process.Signal(signal))
				require.Eventually(t, func() bool { return !slices.ContainsFunc(below, isAlive) }, bound, 10*time.Millisecond)
			})
		}
	}
}

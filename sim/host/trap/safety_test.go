//go:build linux && (amd64 || arm64)

package trap_test

import (
	"bufio"
	"bytes"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
)

func TestAProgramReachesNoRealSocket(t *testing.T) {
	if !netns.Enter(t) {
		return
	}
	for network, address := range map[string]string{"tcp": "127.0.0.1:0", "unix": filepath.Join(t.TempDir(), "s")} {
		l, err := net.Listen(network, address)
		require.NoError(t, err)
		defer l.Close()
		assert.Regexp(t, "connection refused|no such file", run(t, 1, self("dial", network, l.Addr().String())...))

		// The first connection that the listener gets is the test's own.
		own, err := net.Dial(network, l.Addr().String())
		require.NoError(t, err)
		fmt.Fprintln(own, "own")
		first, err := l.Accept()
		require.NoError(t, err)
		line, _ := bufio.NewReader(first).ReadString('\n')
		assert.Equal(t, "own\n", line)
	}
}

func TestAProgramSignalsNoRealProcess(t *testing.T) {
	if !netns.Enter(t) {
		return
	}
	bystander := exec.Command("cat")
	input, err := bystander.StdinPipe()
	require.NoError(t, err)
	require.NoError(t, bystander.Start())
	run(t, 1, "sh", "-c", fmt.Sprintf("[ $$ = %[1]d ] || ! kill -9 %[1]d", bystander.Process.Pid))
	input.Close()
	assert.NoError(t, bystander.Wait())
}

func TestAProgramGetsOnlyTheDeclaredEnvironment(t *testing.T) {
	t.Setenv("ZOOBREAK_TEST_SECRET", "hidden")
	env := run(t, 1, "env")
	assert.Contains(t, env, guestEnv+"=1")
	assert.NotContains(t, env, "hidden")
}

// daemons starts processes that leave their session and their parent, and ignore SIGTERM. The marker is in their command lines.
func daemons(marker string) []string {
	return []string{"sh", "-c", `trap '' TERM HUP; (setsid sh -c 'while :; do sleep 1; done' "$0" &); sleep 100000`, marker}
}

func processesWith(marker string) (n int) {
	all, _ := filepath.Glob("/proc/[0-9]*/cmdline")
	for _, file := range all {
		if line, _ := os.ReadFile(file); bytes.HasPrefix(line, []byte("sh\x00")) && bytes.Contains(line, []byte(marker)) {
			n++
		}
	}
	return n
}

func TestNoProcessOutlivesItsRun(t *testing.T) {
	if !netns.Enter(t) {
		return
	}
	w, marker := newWorld(t, 1), t.TempDir()
	g := w.start(daemons(marker)...)
	w.pass(time.Second / 2)
	require.GreaterOrEqual(t, processesWith(marker), 2)
	g.Close()
	assert.Zero(t, processesWith(marker))
}

const markerEnv = "ZOOBREAK_TEST_MARKER"

func TestNoProcessOutlivesZoobreak(t *testing.T) {
	if !netns.Enter(t) {
		return
	}
	if w := newWorld(t, 1); os.Getenv(markerEnv) != "" { // this is the process that is killed
		w.start(daemons(os.Getenv(markerEnv))...)
		w.pass(time.Second / 2)
		fmt.Println("started")
		time.Sleep(time.Minute)
	}
	for _, signal := range []syscall.Signal{syscall.SIGKILL, syscall.SIGTERM} {
		marker := filepath.Join(t.TempDir(), "marker")
		c := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$")
		c.Env = append(os.Environ(), markerEnv+"="+marker)
		out, err := c.StdoutPipe()
		require.NoError(t, err)
		require.NoError(t, c.Start())
		line, _ := bufio.NewReader(out).ReadString('\n')
		require.Equal(t, "started", strings.TrimSpace(line))
		require.GreaterOrEqual(t, processesWith(marker), 2)
		require.NoError(t, c.Process.Signal(signal))
		require.Error(t, c.Wait())
		assert.Eventually(t, func() bool { return processesWith(marker) == 0 }, time.Minute, 10*time.Millisecond)
	}
}

//go:build linux && (amd64 || arm64)

package trap_test

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/sim/host/trap"
	"github.com/zoobreak/zoobreak/sim/host/trap/budget"
)

func TestThreadsInC(t *testing.T) {
	slowtest.EndToEnd(t)
	binary := filepath.Join(t.TempDir(), "threads")
	out, err := exec.Command("cc", "-O1", "-pthread", "-o", binary, "testdata/threads.c").CombinedOutput()
	require.NoError(t, err, "%s", out)
	onLinux := func(t *testing.T, name string) string {
		out, err := exec.Command(binary, name).CombinedOutput()
		require.NoError(t, err, "%s", out)
		return strings.TrimSpace(string(out))
	}
	for _, c := range []struct{ name, want string }{
		{"spin", "done"}, {"spin_with_lock", "done"}, {"spin_with_delay", "done"}, {"spin_until_signal", "done"},
		{"count_in_memory", "300000000"},
		{"calibrate", "done"},
		{"processor_time", "1 1 1"},
		{"inheriting_mutex", "30 1"},
		{"robust_mutex", "1111"},
		{"senders", "0:1:0 -6:1:0 -1:1:7 -6:1:0 0:1:0 ."},
		{"child_signals", "5:1:19 1:1:3 2 -1"},
		{"timers", "1 9 1 -1 1"},
	} {
		t.Run(c.name, func(t *testing.T) {
			assert.Equal(t, c.want, onLinux(t, c.name), "on Linux")
			for seed := range uint64(3) {
				assert.Equal(t, c.want, run(t, seed, binary, c.name), "seed %d", seed)
			}
		})
	}
	t.Run("a thread that yields in a loop does not slow the others down", func(t *testing.T) {
		assert.Equal(t, "2", run(t, 1, binary, "work_beside_yields"), "tenths of a second of virtual time")
	})
	t.Run("a loop that counts does so deterministically", func(t *testing.T) {
		for _, name := range countingLoops {
			onLinux(t, name)
			first := run(t, 1, binary, name)
			assert.Regexp(t, `^\d{11,} [1-9]\d*$`, first, name)
			assert.Equal(t, first, run(t, 1, binary, name), name)
		}
	})
	t.Run("the seed decides what the processor returns", func(t *testing.T) {
		assert.Regexp(t, "^1 1 ", onLinux(t, "processor"))
		first := run(t, 1, binary, "processor")
		assert.Regexp(t, "^1 1 ", first)
		assert.Equal(t, first, run(t, 1, binary, "processor"))
		assert.NotEqual(t, strings.Fields(first)[2], strings.Fields(run(t, 2, binary, "processor"))[2])
	})
	t.Run("an instruction that stays is named", func(t *testing.T) {
		w := newWorld(t, 1)
		w.start(binary, "unmovable")
		w.pass(time.Second)
		assert.Contains(t, fmt.Sprint(w.inputs), "has the instruction "+counterInstruction+" in "+binary)
	})
}

func TestProcessesAndSignals(t *testing.T) {
	slowtest.EndToEnd(t)
	expectAsOnLinux(t, []scriptCase{
		{"a stopped process neither runs nor dies of SIGTERM", `
r, w = os.pipe()
pid = child(lambda: (time.sleep(0.2), os.write(w, b"x"), time.sleep(99)))
os.kill(pid, signal.SIGSTOP)
print(hex(os.waitpid(pid, os.WUNTRACED)[1]), select.select([r], [], [], 0.3)[0])
os.kill(pid, signal.SIGCONT)
print(hex(os.waitpid(pid, os.WCONTINUED)[1]), os.read(r, 1))
os.kill(pid, signal.SIGSTOP)
print(os.waitid(os.P_PID, pid, os.WSTOPPED).si_code)
os.kill(pid, signal.SIGTERM)
time.sleep(0.05)
print(os.waitpid(pid, os.WNOHANG))
os.kill(pid, signal.SIGCONT)
print(os.waitpid(pid, 0)[1])`, "0x137f []\n0xffff b'x'\n5\n(0, 0)\n15"},
		{"a subreaper sees an orphan die of its parent's death", `
libc.prctl(36, 1, 0, 0, 0)
r, w = os.pipe()
def parent():
    child(lambda: (libc.prctl(1, signal.SIGUSR1, 0, 0, 0), os.write(w, b"x"), time.sleep(99)))
    os.read(r, 1)
os.waitpid(child(parent), 0)
print(os.wait()[1])`, "10"},
		{"a child inherits its priority and its limits", `
import resource
os.nice(19)
resource.setrlimit(resource.RLIMIT_NOFILE, (3, 9))
os.waitpid(child(lambda: print(os.nice(0), resource.getrlimit(resource.RLIMIT_NOFILE), error(os.dup, 1))), 0)`, "19 (3, 9) EMFILE"},
	})
}

// Each program ends by itself, within 256 MB, if the limit does not stop it.
func TestALimitEndsTheRunAndIsNamed(t *testing.T) {
	const eat = "all = [b'x' * (1 << 20) for _ in range(200)]\n"
	python := func(script string) []string { return []string{"/usr/bin/python3", "-S", "-c", script} }
	slowtest.EndToEnd(t)
	for _, c := range []struct {
		args  []string
		limit string
	}{
		{[]string{"sh", "-c", "for i in $(seq 30); do sleep 1 & done"}, "20 processes"},
		{python("import _thread, time\nfor _ in range(60): _thread.start_new_thread(time.sleep, (9,))"), "40 threads"},
		{[]string{"head", "-c", "3000000", "/dev/zero"}, "2 MiB of output"},
		{[]string{"seq", "2000"}, "1000 lines of output"},
		{python(eat + "for _ in range(30_000_000): pass"), "128 MiB of memory"},
		{python("import os\n" + eat + "for _ in range(200_000): os.getppid()"), "128 MiB of memory"},
		// Shared pages count once, also after the search for a spinning thread has read them.
		{python("import os, signal\nshared = b'x' * (70 << 20)\nif os.fork(): os.wait(); os._exit(0)\nsignal.setitimer(0, 0.001)\nwhile True: pass"), ""},
	} {
		w := newWorld(t, 1)
		small := budget.New(budget.Limits{Processes: 20, Threads: 40, Memory: 128 << 20, Output: 2 << 20, Lines: 1000})
		w.adjust = func(c *trap.Config) { c.Budget = small }
		w.start(c.args...)
		w.pass(time.Hour)
		if c.limit == "" {
			assert.Nil(t, w.aborted, c.args)
		} else if assert.NotNil(t, w.aborted, c.args) {
			assert.Equal(t, "has taken the run past its limit of "+c.limit, w.aborted.Cause)
		}
	}
}

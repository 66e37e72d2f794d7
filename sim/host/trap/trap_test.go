//go:build linux && (amd64 || arm64)

package trap_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/sim/host/trap"
)

func TestShell(t *testing.T) {
	if !netns.Enter(t) {
		return
	}
	for _, c := range []struct{ name, script, want string }{
		{"time", `date; sleep 90; date +%T`, "Thu Jan  1 00:00:00 UTC 2026\n00:01:30"},
		{"ids", `echo $$; sh -c 'echo $$ $PPID'; true & echo $!`, "1001\n1002 1001\n1003"},
		{"a pipe that fills", `yes | head -c 300000 | wc -c`, "300000"},
		{"exit codes", `(exit 3); echo $?; sh -c 'kill -9 $$' 2>/dev/null; echo $?`, "3\nKilled\n137"},
		{"a handler", `trap 'echo caught' USR1; (sleep 1; kill -USR1 $$) & wait; echo after`, "caught\nafter"},
		{"an alarm", `timeout 2 sleep 100; echo $?; date +%T`, "124\n00:00:02"},
		{"files", `cd /simdisk; mkdir -p a/b; echo x > a/b/f; mv a c; ln -s c/b l; cat l/f; rm -r c; ls; pwd`, "x\nl\n/simdisk"},
		{"a link out of the disk", `ln -s /etc/passwd /simdisk/p; head -c 4 /simdisk/p`, "root"},
		{"a file of the host as input", `head -c 4 < /etc/passwd`, "root"},
		{"a private tmp", `ls -A /tmp | wc -l; echo y > /tmp/f; cat /tmp/f`, "0\ny"},
		{"the machine", `uname -n; nproc; getent hosts client2 | cut -d' ' -f1; cat /dev/null; echo e > /dev/stderr`, "client1\n1\n10.0.1.2\ne"},
		{"a program in the background", `(sleep 5; echo late) &`, "late"},
		{"never root", `[ $(id -u) != 0 ] && touch /simdisk/f && [ -O /simdisk/f ] && echo mine`, "mine"},
		{"colors", `printf '[\033[0;93mWRN\033[0m]\r\n'`, "[WRN]"},
		{"the output is not /dev/null", `echo x | grep x`, "x"},
		{"two pipes are two files", `echo a | { echo b | cmp -s /dev/fd/3 -; echo $?; } 3<&0`, "1"},
		{"two special files are two files", `[ /proc/self/fd -ef /proc/self/task ] || echo two`, "two"},
		{"the times of a link", `cd $(mktemp -d); ln -s nowhere l; cp -a l m && readlink m`, "nowhere"},
		{"a link as the directory", `cd $(mktemp -d); mkdir -p a/b; ln -s a/b l; cd -P l; cd -P ..; basename $(pwd -P)`, "a"},
		{"a line without an end", `printf last`, "last"},
	} {
		t.Run(c.name, func(t *testing.T) {
			assert.Equal(t, strings.ReplaceAll(c.want, "Killed\n", ""), strings.ReplaceAll(run(t, 1, "sh", "-c", c.script), "Killed\n", ""))
		})
	}
}

func TestTheSeedDecidesClocksAndRandomness(t *testing.T) {
	first := run(t, 1, self("clock")...)
	assert.Contains(t, first, "2026-01-01 00:00:00 30m0s client1 1001 1\n")
	assert.Equal(t, first, run(t, 1, self("clock")...))
	assert.NotEqual(t, first, run(t, 2, self("clock")...))
}

func TestTheSeedDecidesTheOrderOfThreads(t *testing.T) {
	orders := map[string]bool{}
	for seed := range uint64(24) {
		order := run(t, seed, self("threads")...)
		require.Equal(t, order, run(t, seed, self("threads")...))
		orders[order] = true
	}
	assert.Greater(t, len(orders), 3)
}

func TestProgramsTalkByName(t *testing.T) {
	if !netns.Enter(t) {
		return
	}
	w := newWorld(t, 1)
	server, client := w.start(self("server")...), w.start(self("client")...)
	w.pass(time.Minute)
	assert.Equal(t, "10.0.1.2 1048576", server.output())
	assert.Equal(t, "1048576", client.output())
	assert.Equal(t, "[127.0.0.1/8 ::1/128 10.0.1.1/8]", run(t, 1, self("interfaces")...))
}

func TestAPowerLossKeepsWhatMsyncCovered(t *testing.T) {
	w := newWorld(t, 1)
	lost := 0
	for key := range uint64(8) {
		g := w.start(self("mapping")...)
		w.pass(time.Second)
		g.Kill()
		g.disk.PowerOff(rng.New(key))
		b, errno := g.disk.ReadFile("mapped")
		require.Zero(t, errno, g.output())
		require.EqualValues(t, 'a', b[0])
		if b[4096] != 'b' {
			lost++
		}
	}
	assert.Positive(t, lost)
}

func TestALockHoldsUpAnotherProcess(t *testing.T) {
	assert.Equal(t, "the child waited 5s", run(t, 1, self("locks")...))
}

func TestProcessesShareASegment(t *testing.T) {
	assert.Equal(t, "x 1 0", run(t, 1, self("shm")...))
}

func TestASignalArrivesOnASignalfd(t *testing.T) {
	assert.Equal(t, "user defined signal 1 1s", run(t, 1, self("signalfd")...))
}

func TestProbesGetTheAnswersOfLinux(t *testing.T) {
	want := "bad file descriptor | bad file descriptor\nprotocol not supported\ntrue true no such device or address"
	assert.Equal(t, want, run(t, 1, self("probes")...))
}

func TestAPauseDelaysTimers(t *testing.T) {
	w := newWorld(t, 1)
	g := w.start("sh", "-c", "sleep 2; date +%S")
	w.pass(time.Second)
	g.Pause()
	w.pass(6 * time.Second)
	assert.Equal(t, 1, g.Resume())
	w.pass(time.Second)
	assert.Equal(t, "07", g.output())
}

func TestAClockFaultReachesTheProgram(t *testing.T) {
	w := newWorld(t, 1)
	g, mattered := w.start("sh", "-c", "sleep 2; date +%H"), 0
	g.Clock().Jump(3*time.Hour, &mattered)
	w.pass(time.Minute)
	assert.Equal(t, "03", g.output())
}

func TestTheNextIncarnationFindsTheDisk(t *testing.T) {
	w := newWorld(t, 1)
	g := w.start("sh", "-c", "echo $$ >> /simdisk/ids; echo $(cat /simdisk/ids); sleep 1000")
	w.pass(time.Second)
	g.Kill()
	g.host.Kill()
	g.Start()
	w.pass(time.Second)
	assert.Equal(t, "1001\n1001 2001", g.output())
}

func TestHowAProgramEnds(t *testing.T) {
	for _, c := range []struct {
		args []string
		want []history.ProcessFailure
	}{
		{[]string{"true"}, nil},
		{[]string{"sleep", "1000"}, nil}, // it dies of SIGTERM
		{[]string{"sh", "-c", "trap 'exit 3' TERM; sleep 1000"}, []history.ProcessFailure{ // for the judge to excuse
			{Kind: history.Crashed, Exit: "exit code 3", Message: "Terminated", After: recorded.ToldToStop},
		}},
		{[]string{"sh", "-c", "echo no config >&2; exit 3"}, []history.ProcessFailure{{Kind: history.Crashed, Exit: "exit code 3", Message: "no config", Error: "no config"}}},
		{[]string{"sh", "-c", "kill -SEGV $$"}, []history.ProcessFailure{{Kind: history.Crashed, Exit: "signal 11 (segmentation fault)"}}},
		{self("panic"), []history.ProcessFailure{{Kind: history.Crashed, Exit: "exit code 2", Exception: "panic", Place: "trap_test.explode", Message: "panic: on purpose", Error: "panic: on purpose"}}},
		{[]string{"echo", "zoobreak: fail lost 3"}, []history.ProcessFailure{{Kind: history.DeclaredFailure, Message: "lost 3"}}},
	} {
		w := newWorld(t, 1)
		g := w.start(c.args...)
		w.pass(time.Second)
		g.Stop()
		w.pass(time.Second)
		assert.False(t, g.Alive(), c.args)
		assert.Equal(t, c.want, w.failures(), c.args)
	}
}

func TestAHungProgramPrintsItsStacks(t *testing.T) {
	w := newWorld(t, 1)
	g := w.start(self("stubborn")...)
	w.pass(time.Second)
	g.Stop()
	w.pass(time.Minute)
	require.True(t, g.Alive())
	require.True(t, g.Hangs(0))
	w.pass(trap.StackTime)
	g.RecordStacks()
	require.Len(t, w.failures(), 1)
	assert.Equal(t, history.Hung, w.failures()[0].Kind)
	assert.Equal(t, "guest_test.go:trap_test.stubbornGuest", w.failures()[0].Place)
}

func TestALoopThatReadsTheClockEnds(t *testing.T) {
	assert.Equal(t, "done", run(t, 1, self("poll")...))
}

func TestALoopWithoutSystemCallsEndsTheRun(t *testing.T) {
	slowtest.EndToEnd(t)
	t.Parallel()
	w := newWorld(t, 1)
	w.start(self("spin")...)
	w.pass(time.Second)
	require.NotNil(t, w.aborted)
	assert.Contains(t, w.aborted.Error(), "without a system call")
	require.NotEmpty(t, w.aborted.Stack)
	assert.Equal(t, "guest_test.go", w.aborted.Stack[0].File)
	assert.Contains(t, fmt.Sprint(w.aborted.Stack), "main.main")
}

func TestOnlyTheDumpOfAnArchiveMayComputeForLong(t *testing.T) {
	w := newWorld(t, 1)
	ordinary := w.start("sleep", "100")
	w.adjust = func(c *trap.Config) { c.Program.IsDump = true }
	dump := w.start("sleep", "100")
	w.pass(time.Second)
	assert.Equal(t, 5*time.Second, ordinary.Patience())
	assert.GreaterOrEqual(t, dump.Patience(), time.Minute)
}

// BenchmarkStart is the cost of one incarnation of a small program.
func BenchmarkStart(b *testing.B) {
	for b.Loop() {
		run(b, 1, "true")
	}
}

// BenchmarkCall is the cost of a trapped call.
func BenchmarkCall(b *testing.B) {
	run(b, 1, "dd", "if=/dev/zero", "of=/dev/null", "bs=1", fmt.Sprint("count=", b.N/2+1))
}

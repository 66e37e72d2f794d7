package main_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/engine"
)

func enterPollers(t *testing.T, need string) *libraryTest {
	l := enterLibrary(t, []string{need})
	if l != nil {
		require.NoError(t, os.CopyFS(l.dir, os.DirFS("testdata/busy")))
	}
	return l
}

// poll runs a command for 20 s, with one early fault, and returns all output.
func (l *libraryTest) poll(engine int, command string, flags ...string) string {
	const plan = `{"version": 1, "scenario": "program", "seed": "1", "noise": 1, "servers": 3, "clients": 1, "duration": "20s",
		"session_timeout": "4s", "engine": %d, "ops": [], "faults": [{"kind": "cut", "who": "client 1", "at": "1s", "for": "1s"}]}`
	require.NoError(l, os.WriteFile(filepath.Join(l.dir, "plan.json"), fmt.Appendf(nil, plan, engine), 0o600))
	l.program = strings.Fields(command)
	r := l.zoobreak(append([]string{"run", "--plan=plan.json", "--clients=1"}, flags...)...)
	require.LessOrEqual(l, r.code, 2, r.out+r.err)
	return r.out + r.err
}

func TestASpinningThreadOfPythonIsNamed(t *testing.T) {
	l := enterPollers(t, "/usr/bin/python3")
	if l == nil {
		return
	}
	const warning = `busy-thread is violated: from 0.5\d+s on, thread .* spins without waiting, at poller.py:\d+ \(poll\)`
	assert.Regexp(t, warning, l.poll(engine.Latest, "python3 poller.py clock"))
	assert.Regexp(t, warning, l.poll(11, "python3 poller.py clock"))
	assert.Contains(t, l.poll(engine.Latest, "python3 poller.py clock", "--strict"), "Thread spins, rule busy-thread [bug]")
	assert.NotContains(t, l.poll(engine.Latest, "python3 poller.py sleep"), "busy-thread")
	assert.NotContains(t, l.poll(engine.Latest, "python3 poller.py burst"), "busy-thread")
}

func TestASearchWithATimeBudgetIsNoFinding(t *testing.T) {
	l := enterPollers(t, "/usr/bin/python3")
	if l == nil {
		return
	}
	const finding = "Thread spins, rule busy-thread [bug]"
	assert.NotContains(t, l.poll(engine.Latest, "python3 poller.py search", "--checks=all", "--strict"), finding)
	assert.Contains(t, l.poll(engine.Latest, "python3 poller.py wait", "--checks=all"), finding)
	assert.Contains(t, l.poll(engine.Latest, "python3 poller.py select"), finding)
	assert.NotContains(t, l.poll(engine.Latest, "python3 poller.py clock"), finding, "its budget may be longer than the run")
}

func TestASpinningThreadIsSlowedExceptInStoredPlans(t *testing.T) {
	if l := enterPollers(t, "/usr/bin/python3"); l != nil {
		const many = "80,000 calls"
		assert.Contains(t, l.poll(11, "python3 counter.py"), many)
		assert.NotContains(t, l.poll(engine.Latest, "python3 counter.py"), many)
	}
}

func TestASpinningThreadOfJavaIsNamed(t *testing.T) {
	l := enterPollers(t, "/usr/bin/javac")
	if l == nil {
		return
	}
	l.shell("/usr/bin/javac Poller.java")
	for _, way := range []string{"yield", "clock"} {
		out := l.poll(engine.Latest, "java -cp . Poller "+way)
		assert.Regexp(t, `thread "poller" of client A spins without waiting, at Poller.java:\d+ \(Poller.poll\), called from`, out)
		assert.NotContains(t, out, "ticker")
	}
	assert.NotContains(t, l.poll(engine.Latest, "java -cp . Poller sleep"), "busy-thread")
}

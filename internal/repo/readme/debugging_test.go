//go:build linux

package readme

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

const debuggingPage = "docs/debugging.md"

// noLock has the names that the page uses. Its lock excludes nobody, so every run fails.
const noLock = `package mylock

import (
	"testing"
	"time"

	"github.com/zoobreak/zoobreak/zootest"
)

type Lock struct{ p *zootest.Process }

func (l *Lock) acquire() { l.p.Acquired(0) }

func TestLock(t *testing.T) {
	zootest.Hunt(t, zootest.World{Clients: 2, Duration: 3 * time.Second}, func(p *zootest.Process) {
		for lock := (&Lock{p}); p.Running(); p.Released() {
			lock.acquire()
			n := p.Counter("db").Read()
			time.Sleep(10 * time.Millisecond)
			p.Counter("db").Write(n + 1)
		}
	})
}
`

var delvePrompt = regexp.MustCompile(`(?m)^    \(dlv\) (.*)$`)

func TestTheGoCommandsOfTheDebuggingPage(t *testing.T) {
	slowtest.LongOnly(t, "it builds Delve, and a test for it in tier B")
	t.Parallel()
	dir, bin := checkout(t), t.TempDir()
	require.NoError(t, os.Mkdir(filepath.Join(dir, "mylock"), 0o777))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "mylock", "lock_test.go"), []byte(noLock), 0o666))
	sh := func(script string) string {
		c := exec.Command("sh", "-ec", script)
		// The flags of make test would leave out the symbols that a debugger needs.
		c.Dir, c.Env = dir, append(moduleEnv(t), "GOFLAGS=", "GOBIN="+bin, "PATH="+bin+":"+os.Getenv("PATH"))
		out, _ := c.CombinedOutput() // the test under the debugger fails
		return string(out)
	}
	tierB := commandOf(t, debuggingPage, "eval ") + "\n"
	out := sh(tierB + "go test ./mylock")
	require.Contains(t, out, "deterministic")
	plans, _ := filepath.Glob(filepath.Join(dir, "mylock/testdata/zoobreak/TestLock-*.json"))
	require.Len(t, plans, 1, out)
	own := strings.NewReplacer("TestLock-9fe1.json", filepath.Base(plans[0]), "=812", "=20", "goroutine 41", "goroutine 1")
	require.Contains(t, sh(tierB+"cd mylock\n"+own.Replace(commandOf(t, debuggingPage, "go test"))), "before event 20")

	// A fixed version, so that a new release of Delve cannot fail this test.
	if out := sh(strings.Replace(commandOf(t, debuggingPage, "go install"), "@latest", "@v1.27.2", 1) + "; dlv version"); !strings.Contains(out, "Delve Debugger") {
		t.Skipf("Delve cannot be had here: %s", out)
	}
	var typed []string
	for _, m := range delvePrompt.FindAllStringSubmatch(document(t, debuggingPage), -1) {
		typed = append(typed, own.Replace(m[1]))
	}
	require.NoError(t, os.WriteFile(filepath.Join(dir, "typed"), []byte(strings.Join(append(typed, "exit\n"), "\n")), 0o666))
	delve := strings.Replace(commandOf(t, debuggingPage, "dlv test"), " -- ", " --allow-non-terminal-interactive --init typed -- ", 1)
	out = sh(tierB + own.Replace(delve))
	require.Regexp(t, `(?s)Breakpoint 1 set at .*mylock\.\(\*Lock\)\.acquire.*\d+ goroutines\].*testing\.`, out)
	require.NotContains(t, out, "Command failed")
}

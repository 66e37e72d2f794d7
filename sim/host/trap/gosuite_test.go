//go:build linux && (amd64 || arm64)

package trap_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/sim/host/trap"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
)

// goSuiteEnv can have a pattern of the tests to run, such as "^os.TestFifo". It is a variable because the test runs itself again.
const goSuiteEnv = "GO_SUITE"

var goPackages = []string{"os", "os/exec", "os/signal", "net", "syscall", "time", "sync"}

// maxGoFailures is how many tests may fail. They need what is not simulated, such as namespaces and ptrace.
const maxGoFailures = 17

// goTests is the test binary of a package of the standard library.
type goTests struct{ name, binary, dir string }

// Both runs get only this. Without a home, the tests that need the go command fail on Linux too.
var goTestEnv = []string{"PATH=/usr/bin:/bin", "HOME=/nonexistent", "LANG=C.UTF-8"}

// TestGoSuite runs the local toolchain's tests of the packages that use the kernel most. Each that passes on Linux runs again,
// alone on a simulated host.
func TestGoSuite(t *testing.T) {
	slowtest.LongOnly(t, "it takes minutes")
	if !netns.Enter(t) {
		return
	}
	chosen, dir := regexp.MustCompile(os.Getenv(goSuiteEnv)), realTree(t, "/var/tmp")
	check(os.Chmod(dir, 0o755))
	var report []string
	total, failed := 0, 0
	for _, name := range goPackages {
		if prefix, _ := chosen.LiteralPrefix(); !strings.HasPrefix(prefix, name+".") && !strings.HasPrefix(name+".", prefix) {
			continue
		}
		suite := buildGoTests(t, name, dir)
		for _, test := range suite.passingOnLinux(chosen) {
			if why := suite.simulate(t, test); why == "" {
				total++
			} else if suite.resultsOnLinux(test)[test] == "PASS" { // it may have passed only after other tests
				total, failed, report = total+1, failed+1, append(report, name+"."+test+": "+why)
			}
		}
	}
	report = append(report, fmt.Sprintf("%d of %d tests pass", total-failed, total))
	if file := os.Getenv(goSuiteEnv + "_REPORT"); file != "" {
		check(os.WriteFile(file, []byte(strings.Join(report, "\n")+"\n"), 0o666))
	}
	require.Positive(t, total)
	require.LessOrEqual(t, failed, maxGoFailures, strings.Join(report, "\n"))
}

func buildGoTests(t *testing.T, name, into string) goTests {
	root := strings.TrimSpace(string(must(exec.Command("go", "env", "GOROOT").Output())))
	suite := goTests{name, filepath.Join(into, strings.ReplaceAll(name, "/", "_")+".test"), filepath.Join(root, "src", name)}
	out, err := exec.Command("go", "test", "-c", "-o", suite.binary, name).CombinedOutput()
	require.NoError(t, err, "%s", out)
	return suite
}

// onLinux returns the output of the binary. Like a simulated program, it is not root.
func (s goTests) onLinux(args ...string) string {
	c := exec.Command(s.binary, args...)
	c.Dir, c.Env, c.SysProcAttr = s.dir, goTestEnv, &syscall.SysProcAttr{Setsid: true}
	switch mapped, _ := os.ReadFile("/proc/self/uid_map"); {
	case os.Geteuid() != 0:
	case strings.HasSuffix(string(mapped), " 1\n"): // root of a namespace that has one user
		one := []syscall.SysProcIDMap{{ContainerID: 65534, Size: 1}}
		c.SysProcAttr.Cloneflags, c.SysProcAttr.UidMappings, c.SysProcAttr.GidMappings = syscall.CLONE_NEWUSER, one, one
	default:
		c.SysProcAttr.Credential = &syscall.Credential{Uid: 65534, Gid: 65534}
	}
	out, _ := c.CombinedOutput() // tests may fail
	return string(out)
}

var testResult = regexp.MustCompile(`(?m)^--- (PASS|SKIP|FAIL): (\w+) `)

func (s goTests) resultsOnLinux(tests ...string) map[string]string {
	results := map[string]string{}
	out := s.onLinux("-test.short", "-test.v", "-test.timeout=2m", "-test.run=^("+strings.Join(tests, "|")+")$")
	for _, m := range testResult.FindAllStringSubmatch(out, -1) {
		results[m[2]] = m[1]
	}
	return results
}

// passingOnLinux runs the tests together, which is faster, and then alone each that has failed or has no result.
func (s goTests) passingOnLinux(chosen *regexp.Regexp) []string {
	tests := slices.DeleteFunc(strings.Fields(s.onLinux("-test.list=^Test")), func(test string) bool { return !chosen.MatchString(s.name + "." + test) })
	together := s.resultsOnLinux(tests...)
	return slices.DeleteFunc(tests, func(test string) bool {
		return together[test] == "SKIP" || together[test] != "PASS" && s.resultsOnLinux(test)[test] != "PASS"
	})
}

// simulate returns why a test does not pass, or nothing.
func (s goTests) simulate(t *testing.T, test string) (why string) {
	const virtualLimit, realLimit = 100 * time.Second, 20 * time.Second
	w := newWorld(t, 1)
	w.adjust = func(c *trap.Config) {
		args := []string{s.binary, "-test.short", "-test.v", "-test.timeout=2m", "-test.run=^" + test + "$"}
		c.Machine.Disk, c.Program = nil, must(program.Template{Args: args, Env: goTestEnv, Dir: s.dir}.For(nil))
	}
	g := w.start("true")
	defer g.Close()
	const step = 10 * time.Millisecond
	for start, n := time.Now(), virtualLimit/step; n > 0 && g.Alive() && w.aborted == nil && time.Since(start) < realLimit; n-- {
		w.pass(step)
	}
	last := strings.Join(g.lines[max(0, len(g.lines)-6):], " | ")
	switch {
	case w.aborted != nil:
		return w.aborted.Error()
	case g.Alive():
		return "it has not ended: " + last
	case len(w.failures()) > 0 || !strings.Contains(g.output(), "--- PASS: "+test+" "):
		return last
	}
	return ""
}

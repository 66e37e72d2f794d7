package zootest

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

func init() {
	after := func(assert func()) func(*Process) {
		return func(p *Process) { alone(p); assert() }
	}
	victims = append(victims, []testing.InternalTest{
		{Name: "Asserting", F: func(t *testing.T) {
			t.Log("of no run")
			Hunt(t, small, after(func() { t.Errorf("%d is not %d", 41, 42) }))
		}},
		{Name: "Requiring", F: func(outer *testing.T) {
			outer.Run("inner", func(t *testing.T) { Hunt(t, small, after(func() { require.Fail(outer, "out of luck") })) })
		}},
		{Name: "Panicking", F: func(t *testing.T) {
			Hunt(t, small, after(func() { t.Error("no connection"); panic("it is nil") }))
		}},
		{Name: "Twofold", F: func(t *testing.T) {
			Hunt(t, small, func(p *Process) {
				alone(p)
				if p.Seed().Chance(1, 2) == (os.Getenv("ZOOTEST_FIXED") == "") {
					t.Error("one assertion, and after its mend another")
				}
			})
		}},
		{Name: "Once", F: func(t *testing.T) {
			Hunt(t, small, after(func() {
				if os.Mkdir("failed", 0o777) == nil {
					t.Fail()
				}
			}), Accept(failedRule, "known"))
		}},
		{Name: "Tainted", F: func(t *testing.T) {
			t.Error("of no run")
			t.Run("inner", func(t *testing.T) { Hunt(t, small, alone) })
		}},
		{Name: "Doomed", F: func(t *testing.T) { t.Fail(); Hunt(t, small, alone) }},
	}...)
}

// What a program asserts, in a worker, is a finding like others.
func TestAFailedAssertionIsAFinding(t *testing.T) {
	slowtest.ParallelWithShortSeeds(t)
	slowtest.Mark(t)
	for name, says := range map[string]string{
		"Asserting": `41 is not 42\n`,
		"Requiring": `out of luck\n`,
	} {
		dir := t.TempDir()
		passed, output := victim(t, dir, "^"+name+"$", "-zoobreak.seeds=1..1")
		require.False(t, passed, output)
		require.Regexp(t, `test-failed \[bug\]: assertions_test\.go:\d+: `+says, output)
		places := regexp.MustCompile(`(\S+): Test assertion failed.*\[bug\]: (\S+): `).FindStringSubmatch(output)
		require.Equal(t, places[2], places[1], "the failure is reported at the assertion")
		require.Regexp(t, `(?s)to 0 faults.*replayed 2 of 2`, output)
		require.Len(t, files(t, filepath.Join(dir, kept, name+"-*.json")), 1)
	}
}

func TestThePlanOfAMendedAssertionStays(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	dir := t.TempDir()
	plans := func() []string { return files(t, filepath.Join(dir, kept, "*.json")) }
	_, output := victim(t, dir, "^Twofold$", "-zoobreak.seeds=1..8")
	require.Len(t, plans(), 1, output)
	first := plans()[0]
	saved, err := os.ReadFile(first)
	require.NoError(t, err)

	t.Setenv("ZOOTEST_FIXED", "1")
	_, output = victim(t, dir, "^Twofold$", "-zoobreak.seeds=1..8")
	require.Len(t, plans(), 2, output)
	require.NoError(t, os.Remove(slices.DeleteFunc(plans(), func(file string) bool { return file == first })[0]))

	require.Contains(t, stateIn(t, dir, "^Twofold$", "true").Says, "it is kept, and the new plan is")
	require.Len(t, plans(), 2)
	now, err := os.ReadFile(first)
	require.NoError(t, err)
	require.Equal(t, saved, now)
}

func TestAnAssertionBeforeAPanicIsTold(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ParallelWithShortSeeds(t)
	slowtest.Mark(t)
	_, output := victim(t, t.TempDir(), "^Panicking$", "-zoobreak.seeds=1..1")
	require.Regexp(t, `test-failed \[bug\]: assertions_test\.go:\d+: no connection`, output)
}

// A test that has failed stays so, which is not the fault of the runs that come later.
func TestAFailureIsOfOneRun(t *testing.T) {
	slowtest.ParallelWithShortSeeds(t)
	passed, output := victim(t, t.TempDir(), "^Once$", "-zoobreak.seeds=1..8", inOneProcess, onStockRuntime)
	require.True(t, passed, output)
	require.Contains(t, output, "Accepted: test-failed, violated in 1 run", "the one that fails is an observing run")

	_, output = victim(t, t.TempDir(), "^Doomed$")
	require.Contains(t, output, "nothing is hunted: the test has already failed")
}

func TestAnEarlierFailureAboveIsNoFinding(t *testing.T) {
	slowtest.ShortSeeds(t)
	_, output := victim(t, t.TempDir(), "^Tainted$")
	require.Contains(t, output, "--- PASS: Tainted/inner")
}

func TestALogInOneLine(t *testing.T) {
	log := "    a_test.go:7: first\n        \tgoes on: 1: 2\n    a_test.go:9: other\n    a_test.go:7: again\n"
	message, detail := describeLog(log)
	require.Equal(t, "a_test.go:7: first goes on: 1: 2; a_test.go:9: other", message)
	require.Nil(t, onlyPlace(log))
	require.Equal(t, "a_test.go:7:\n  first\n      goes on: 1: 2\n", detail)
}

func TestAMockFailsAtTheUsersLine(t *testing.T) {
	entry := "\n\nmock: Unexpected Method Call\n-----\n\nSend(int)\n\t\t0: 7\n\nDiff: 7 != 8\n" +
		"at: [/my app/a_test.go:5 /my app/a_test.go:9 " + moduleRoot + "sim/guest/process.go:3 " + standardRoot + "runtime/asm.s:1]"
	message, detail := describeLog("    mock.go:361: " + strings.ReplaceAll(entry, "\n", "\n        "))
	require.Equal(t, "a_test.go:9: mock: Unexpected Method Call: Send(int) 0: 7", message)
	require.Regexp(t, `7 != 8\s+Trace:\s+/my app/a_test.go:5\s+/my app/a_test.go:9\n$`, detail)
}

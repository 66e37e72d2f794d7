package main_test

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/spec"
)

// The runner makes the control runs of real processes. These tests show that a replay gets each kind, with both of its answers.

// replayWithFaults returns the function that replays a plan of s.yaml with the given faults, which are JSON.
func replayWithFaults(t *testing.T, dir string, zoobreak func(...string) result, faults string) func(flags ...string) result {
	r := zoobreak("run", "s.yaml", "--no-faults", "--out", "first")
	plans, _ := filepath.Glob(filepath.Join(dir, "first/*/plan.json"))
	require.Len(t, plans, 1, r.out+r.err)
	plan, err := scenarios.ParsePlan([]byte(contentOf(t, filepath.Dir(plans[0]), "plan.json")))
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal([]byte(faults), &plan.Faults))
	plan.Checkout = nil // the files are those of each replay
	file := filepath.Join(t.TempDir(), "plan.json")
	require.NoError(t, os.WriteFile(file, plan.JSON(), 0o666))
	return func(flags ...string) result {
		return zoobreak(append(append([]string{"replay", file, "--no-neighbors"}, flags...), "--", "s.yaml")...)
	}
}

func TestAReplayFailsOnAnErrorThatIsLoggedOnlyWithFaults(t *testing.T) {
	slowtest.EndToEnd(t)
	dir, zoobreak := programsIn(t, map[string]string{
		"s.yaml": "{roles: [{name: app, command: sh app.sh}], faults: {kinds: [pause]}, duration: 10s}",
		"app.sh": `for i in $(seq 10); do
			before=$(date +%s); sleep 1
			if [ $(($(date +%s) - before)) -gt 1 ] || [ -e fails-in-round-$i ]; then echo "KeyError: 'late'"; fi
		done; sleep 999`,
	})
	replay := replayWithFaults(t, dir, zoobreak, `[{"kind": "pause", "who": "client 1", "at": "2500ms", "for": "3s"}]`)
	const warning = "only with faults, client A logs a programming error: KeyError"
	r := replay()
	require.Equal(t, 1, r.code, r.out+r.err)
	require.Contains(t, r.out, warning)

	require.NoError(t, os.WriteFile(filepath.Join(dir, "fails-in-round-9"), nil, 0o666))
	r = replay()
	require.Contains(t, r.out, "planned 1, fired 1")
	require.NotContains(t, r.out, warning)
}

func TestAReplayNoticesAnEditThatACacheHides(t *testing.T) {
	slowtest.EndToEnd(t)
	built := time.Now().Add(-time.Hour)
	dir, zoobreak := programsIn(t, map[string]string{
		"s.yaml": "{roles: [{name: app, command: sh app.sh}], faults: {max: 0}, duration: 2s}",
		"app.sh": `if [ $(stat -c %Y source) -gt $(cat cache) ]; then cat source; fi; sleep 99`,
		"cache":  fmt.Sprintln(built.Unix()), "source": "all is well\n",
	})
	require.NoError(t, os.Chtimes(filepath.Join(dir, "cache"), built, built))
	replay := replayWithFaults(t, dir, zoobreak, "[]")
	r := replay()
	require.Contains(t, r.out, "digest", r.err)
	require.NotEqual(t, 1, r.code, r.out)

	require.NoError(t, os.WriteFile(filepath.Join(dir, "source"), []byte("zoobreak: fail the edit is wrong\n"), 0o666))
	r = replay()
	require.Equal(t, 1, r.code, r.out+r.err)
	require.Contains(t, r.out, "declares a failure: the edit is wrong")

	s, err := spec.ReadWithClients(filepath.Join(dir, "s.yaml"))
	require.NoError(t, err)
	var open judge.OpenPoints
	once, _ := scenarios.Run(s, s.Draw(1), scenarios.Options{Open: &open})
	require.Empty(t, once.Findings(), "one run does not see the edit")
	require.NotNil(t, open.Cache)
	direct, _ := scenarios.Run(s, s.Draw(1), scenarios.Options{})
	require.NotEmpty(t, direct.Findings(), "a direct call has the verdict of a replay")
}

func TestAReplayFailsAThrowingTaskOnlyIfItNeedsTheFaults(t *testing.T) {
	l := enterRaces(t, "/usr/bin/javac", "java", "-cp", "classes", "zoobreak.SimulatedTest", "late")
	if l == nil {
		return
	}
	l.shell("/usr/bin/javac -d classes Asserts.java SimulatedTest.java")
	l.huntRace(1, "--no-ensemble", "--with=threads", "--seeds=1..3", "--shrink=0")
	plan := filepath.Join(onlyFinding(t, l.dir), "plan.json")
	r := l.zoobreak("replay", plan, "--no-neighbors", "--no-ensemble", "--clients=1", "--finish")
	require.Equal(t, 1, r.code, r.out+r.err)
	require.Contains(t, r.out, "rule background-crash [bug]")

	l.program[len(l.program)-1] = "purpose" // this task runs without the plan's faults too
	r = l.zoobreak("replay", plan, "--no-neighbors", "--no-ensemble", "--clients=1", "--finish")
	require.NotEqual(t, 1, r.code, r.out+r.err)
	require.Contains(t, r.out+r.err, "is violated, also without faults")
}

func TestANeighborThatBreaksAnotherRuleReproducesNothing(t *testing.T) {
	slowtest.EndToEnd(t)
	// The program notes when it wakes up from a pause. Only the neighbors of a plan wake it at another time.
	const app = `for i in $(seq 8); do
		before=$(date +%s); sleep 1
		if [ $(($(date +%s) - before)) -gt 1 ]; then woke=$(date +%s.%1N); . ./late.sh; fi
	done; sleep 999`
	dir, zoobreak := programsIn(t, map[string]string{
		"s.yaml": "{roles: [{name: app, command: sh app.sh}], faults: {kinds: [pause]}, duration: 10s}",
		"app.sh": app, "late.sh": `echo "woke at $woke"; exit 3`,
	})
	r := replayWithFaults(t, dir, zoobreak, `[{"kind": "pause", "who": "client 1", "at": "2500ms", "for": "3s"}]`)("--out", "found")
	findings, _ := filepath.Glob(filepath.Join(dir, "found", "*", "plan.json"))
	require.Len(t, findings, 1, r.out+r.err)
	r = zoobreak("replay", filepath.Dir(findings[0]), "--", "s.yaml")
	require.Contains(t, r.out, "\nreproduced:")
	woke := regexp.MustCompile(`woke at ([0-9.]+)`).FindStringSubmatch(r.out)
	require.NotNil(t, woke, r.out)

	late := "[ $woke = " + woke[1] + ` ] || echo "zoobreak: unreachable another time"`
	require.NoError(t, os.WriteFile(filepath.Join(dir, "late.sh"), []byte(late), 0o666))
	r = zoobreak("replay", filepath.Dir(findings[0]), "--", "s.yaml")
	require.Equal(t, 1, r.code, r.out+r.err)
	require.Contains(t, r.out, "not the saved finding of process-crash, but another:", r.err)
	require.NotContains(t, r.out, "\nreproduced:")
}

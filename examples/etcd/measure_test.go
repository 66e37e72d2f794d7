//go:build linux

package etcd_test

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/scenarios"
)

var (
	surveyTest    = flag.String("survey.test", "TestEtcd/three", "the test that TestSurvey runs")
	surveySeeds   = flag.String("survey.seeds", "1..2", "the seeds that TestSurvey runs")
	surveyRepeats = flag.Int("survey.repeats", 2, "how often TestSurvey runs each seed")
)

// runFresh runs a request in a new process, and returns what that process used, from its start to its end.
func runFresh(t testing.TB, q trial.Trial) (*outcome.Outcome, *os.ProcessState) {
	var workers []*exec.Cmd // the pool starts more for the controls of a finding
	pool := worker.NewPool(1, func() *exec.Cmd {
		cmd := exec.Command(os.Args[0], "-test.run=^"+strings.ReplaceAll(q.Of.Name, "/", "$/^")+"$", "-test.timeout=0")
		workers = append(workers, cmd)
		return cmd
	})
	out, err := pool.RunFresh(q)
	if err != nil {
		t.Fatal(err)
	}
	for _, cmd := range workers {
		cmd.Process.Kill() // its servers need not shut down
	}
	pool.Close()
	return out, workers[0].ProcessState
}

// TestThePlansOfTheNewestReleaseShowTheirFindings fails when an upgrade of etcd has fixed one of the bugs in README.md.
func TestThePlansOfTheNewestReleaseShowTheirFindings(t *testing.T) {
	needTierB(t)
	for _, name := range []string{"progress-overtaken", "empty-store-hashes", "lost-configuration", "put-twice", "old-database"} {
		r, err := hunt.LoadRepro(filepath.Join("releases", name+".json"))
		if err != nil {
			t.Fatal(err)
		}
		out, _ := runFresh(t, trial.New(r.Plan.Scenario, trial.Source{Plan: r.Plan.JSON()}, 0))
		if _, found := out.Find(r.Signature); !found {
			t.Errorf("%s does not show %q, but %v", name, r.Signature, out.Findings())
		}
	}
}

// TestSurvey requires each seed to give the same run in new processes. Unlike a hunt it does not stop at a finding:
// it lists every run that does not pass.
func TestSurvey(t *testing.T) {
	needTierB(t)
	seeds, err := scenarios.ParseSeeds(*surveySeeds)
	if err != nil {
		t.Fatal(err)
	}
	var cpu time.Duration
	for n := seeds.First; n <= seeds.Last; n++ {
		seed, err := scenarios.ParseSeed(fmt.Sprint(n))
		if err != nil {
			t.Fatal(err)
		}
		// A mismatch may never recur, so every run that is compared has its trace.
		q := trial.New(*surveyTest, trial.Source{Seed: seed}, trial.Trace.If(*surveyRepeats > 1))
		first, process := runFresh(t, q)
		cpu += process.UserTime() + process.SystemTime()
		for range *surveyRepeats - 1 {
			if again, _ := runFresh(t, q); !worker.Agree(first, again) {
				t.Errorf("seed %d: mismatch; compare the runs with: diff %s %s", n, saveTrace(t, first), saveTrace(t, again))
			}
		}
		listFindings(t, first)
		if n%100 == 0 || n == seeds.Last {
			t.Logf("seeds %d..%d took %.0f CPU seconds, without repeats", seeds.First, n, cpu.Seconds())
		}
	}
}

// listFindings fails the test unless the run has passed, was vacuous, or shows only known bugs.
func listFindings(t *testing.T, out *outcome.Outcome) {
	if out.Verdict == outcome.Vacuous {
		t.Logf("seed %s: %v: %s", out.Seed, out.Verdict, out.Reason)
	} else if out.Verdict != outcome.Pass && len(out.Findings()) == 0 {
		t.Errorf("seed %s: %v: %s", out.Seed, out.Verdict, out.Reason)
	}
	for _, f := range out.Findings() {
		if slices.ContainsFunc(knownBugs, func(b knownBug) bool { return outcome.Matches(b.signature, f.Rule, f.Signature) }) {
			t.Logf("seed %s: known: %s", out.Seed, f.Signature)
		} else {
			t.Errorf("seed %s: %s\n%.300s", out.Seed, f.Signature, f.Message)
		}
	}
}

// saveTrace writes the events and findings of a run to a file that outlives the test, and returns its name.
func saveTrace(t *testing.T, out *outcome.Outcome) string {
	lines := slices.Clone(out.Trace)
	for _, f := range out.Findings() {
		lines = append(lines, f.Signature+": "+f.Message)
	}
	file := filepath.Join("zoobreak-out", fmt.Sprintf("seed-%s-%s-%s.txt", out.Seed, out.Verdict, out.Digest))
	if err := os.MkdirAll(filepath.Dir(file), 0o777); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(file, []byte(strings.Join(lines, "\n")+"\n"), 0o666); err != nil {
		t.Fatal(err)
	}
	return file
}

//go:build linux

package etcd_test

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/worker"
)

var (
	surveyTest    = flag.String("survey.test", "TestEtcd/three", "the test that TestSurvey runs")
	surveySeeds   = flag.String("survey.seeds", "1..2", "the seeds that TestSurvey runs")
	surveyRepeats = flag.Int("survey.repeats", 2, "how often TestSurvey runs each seed")
)

// runFresh runs a seed of a test in a new process, and returns what that process used, from its start to its end.
func runFresh(t testing.TB, test string, seed uint64) (*outcome.Outcome, *os.ProcessState) {
	cmd := exec.Command(os.Args[0], "-test.run=^"+strings.ReplaceAll(test, "/", "$/^")+"$", "-test.timeout=0")
	pool := worker.NewPool(1, func() *exec.Cmd { return cmd })
	parsed, err := scenarios.ParseSeed(fmt.Sprint(seed))
	if err != nil {
		t.Fatal(err)
	}
	out, err := pool.RunFresh(worker.Request{Scenario: test, Seed: parsed})
	if err != nil {
		t.Fatal(err)
	}
	cmd.Process.Kill() // its servers need not shut down
	pool.Close()
	return out, cmd.ProcessState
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
	for seed := seeds.First; seed <= seeds.Last; seed++ {
		first, process := runFresh(t, *surveyTest, seed)
		cpu += process.UserTime() + process.SystemTime()
		for range *surveyRepeats - 1 {
			if again, _ := runFresh(t, *surveyTest, seed); !worker.Agree(first, again) {
				t.Errorf("seed %d: mismatch: digest %s, then %s", seed, first.Digest, again.Digest)
			}
		}
		if first.Verdict != outcome.Pass && len(first.Findings()) == 0 {
			t.Errorf("seed %d: %v: %s", seed, first.Verdict, first.Reason)
		}
		for _, f := range first.Findings() {
			t.Errorf("seed %d, after %.0f CPU seconds: %s\n%.300s", seed, cpu.Seconds(), f.Signature, f.Message)
		}
	}
	t.Logf("seeds %s took %.0f CPU seconds, without repeats", *surveySeeds, cpu.Seconds())
}

// BenchmarkEtcd runs the first seeds of TestEtcd/three. Its CPU time includes the start of each process and the checker.
func BenchmarkEtcd(b *testing.B) {
	needTierB(b)
	var virtual, cpu time.Duration
	var peakKB int64
	for seed := uint64(1); b.Loop(); seed++ {
		out, process := runFresh(b, "TestEtcd/three", seed)
		virtual += time.Duration(out.VirtualNS)
		cpu += process.UserTime() + process.SystemTime()
		peakKB = max(peakKB, process.SysUsage().(*syscall.Rusage).Maxrss)
	}
	b.ReportMetric(virtual.Seconds()/cpu.Seconds(), "virtual-s/cpu-s")
	b.ReportMetric(cpu.Seconds()/float64(b.N), "cpu-s/op")
	b.ReportMetric(float64(peakKB)/1024, "peak-MB")
}

//go:build zoobreak_exact

package exact_test

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"runtime/debug"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/workloads"
)

var repeats = flag.Int("exact.repeats", slowtest.Size(40, 200), "how often the nasty program runs with one seed")

// digestOnly is set for a process that prints the digest of one run.
const digestOnly = "ZOOBREAK_TEST_DIGEST"

func TestMain(m *testing.M) {
	if which := os.Getenv(seedsOnly); which != "" {
		printSeeds(which)
		return
	}
	if os.Getenv(programOnly) != "" {
		printProgram()
		return
	}
	if schedule := os.Getenv(digestOnly); schedule != "" {
		fmt.Print(digest(schedule))
		return
	}
	os.Exit(m.Run())
}

// digest runs the nasty program on three clients.
func digest(schedule string) string {
	s := scenarios.Guests("nasty", 3, 3, 4*time.Second, 3*time.Second, func(p *guest.Process, _ []workloads.Op) { nasty(p) })
	p := s.Draw(7)
	if schedule != "drawn" {
		p.Schedule, _ = guest.ParseSchedule(schedule)
	}
	defer bother()()
	return digestOf(s, p)
}

func digestOf(s *scenarios.Scenario, p *scenarios.Plan) string {
	out, clean := scenarios.Run(s, p, scenarios.Options{})
	if !clean {
		panic(fmt.Sprint("not clean: ", out.Findings()))
	}
	return fmt.Sprintf("%s after %d events", out.Digest, out.Events)
}

// elsewhere runs it in a process of its own.
func elsewhere(t *testing.T, schedule string, procs int) string {
	t.Helper()
	return child(t, digestOnly+"="+schedule, procs)
}

// child returns what this program prints with a setting in its environment.
func child(t *testing.T, setting string, procs int) string {
	t.Helper()
	c := exec.Command(os.Args[0])
	c.Env = append(os.Environ(), setting, fmt.Sprintf("GOMAXPROCS=%d", procs), "GORACE=atexit_sleep_ms=0")
	c.Stderr = os.Stderr
	out, err := c.Output()
	require.NoError(t, err)
	return string(out)
}

// Equal seeds give equal runs: again and again in one process, and in others, on one processor and
// on two.
func TestANastyProgramRepeats(t *testing.T) {
	want, started := digest("drawn"), time.Now()
	for i := range *repeats {
		if i%4 == 0 {
			require.Equal(t, want, elsewhere(t, "drawn", 1+i/4%2), "run %d, in a process of its own", i)
		} else {
			require.Equal(t, want, digest("drawn"), "run %d", i)
		}
	}
	t.Logf("%d runs, each %s, in %v", *repeats, want, time.Since(started).Round(time.Millisecond))
}

// A schedule is part of what decides: each gives another run, which repeats.
func TestSchedulesRepeatAndDiffer(t *testing.T) {
	seen := map[string]string{}
	for _, schedule := range []string{"fifo", "random:1", "random:2", "pct:1", "pct:2", "random-fine:1", "pct-fine:1"} {
		got := digest(schedule)
		require.Empty(t, seen[got], schedule)
		seen[got] = schedule
		for i := range *repeats / 20 {
			require.Equal(t, got, elsewhere(t, schedule, 1+i%2), schedule)
		}
	}
}

// A pool takes a mutex at its first use after a collection. When that is no seed decides, so it must not be a place
// at which a fine schedule is asked who is next.
func TestCollectionsChangeNoFineSchedule(t *testing.T) {
	var pool sync.Pool
	s := calm(3, func(p *guest.Process) {
		pool.Get()
		(&work{p: p}).timers()
	})
	p := s.Draw(1)
	p.Schedule = guest.Schedule{Policy: "random-fine", Seed: 1}
	defer debug.SetGCPercent(debug.SetGCPercent(-1))
	pool.Get()
	warm := run(t, s, p).Digest
	runtime.GC()
	require.Equal(t, warm, run(t, s, p).Digest)
}

//go:build zoobreak_exact

package exact_test

import (
	"os"
	"path/filepath"
	"runtime"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads"
	"github.com/zoobreak/zoobreak/zootest"
)

var growing = zootest.Promise{ID: "ID-grows", Quote: "Each ID is greater than the one before.", Class: outcome.Bug}

// issue stores one ID after the other.
func issue(p *zootest.Process, next func() int64) {
	for last := p.Counter("id"); p.Running(); time.Sleep(100 * time.Millisecond) {
		p.Acquired(0)
		id, wrong := next(), ""
		if id <= last.Read() {
			wrong = "an ID is not greater than the last one"
		}
		growing.Looked(p, wrong)
		last.Write(id)
		p.Released()
	}
}

// byMemory is right until it dies, and byCalendar until its clock is wrong.
func byMemory(p *zootest.Process) {
	n := int64(0)
	issue(p, func() int64 { n++; return n })
}

func byCalendar(p *zootest.Process) { issue(p, func() int64 { return time.Now().UnixNano() }) }

// A hunt finds the mistake that takes a death, or a wrong clock, and shrinks the plan to that one fault. In the
// world of the other program each is clean.
func TestHuntsWithKillsAndClocks(t *testing.T) {
	slowtest.ShortSeeds(t)
	kills := zootest.World{Servers: 1, Clients: 1, Duration: 3 * time.Second, Kills: true}
	clocks := zootest.World{Servers: 1, Clients: 1, Duration: 3 * time.Second, Clocks: true}
	for name, c := range map[string]struct {
		program        func(*zootest.Process)
		breaks, spares zootest.World
		by             []fault.Kind
	}{
		"memory":   {byMemory, kills, clocks, []fault.Kind{fault.Kill, fault.Restart, fault.PowerLoss}},
		"calendar": {byCalendar, clocks, kills, []fault.Kind{fault.ClockStep, fault.ClockJump}},
	} {
		t.Run(name+" holds", func(t *testing.T) {
			zootest.Hunt(t, c.spares, c.program, zootest.Judge(growing.Checker()), zootest.Seeds(10))
		})
		t.Run(name+" breaks", func(t *testing.T) {
			inScratchDir(t)
			zootest.Hunt(t, c.breaks, c.program, zootest.Judge(growing.Checker()), zootest.Expect("ID-grows: seen by a program"))
			saved, _ := filepath.Glob("testdata/zoobreak/*.json")
			require.Len(t, saved, 1)
			r, err := hunt.LoadRepro(saved[0])
			require.NoError(t, err)
			require.Len(t, r.Plan.Faults, 1)
			require.Contains(t, c.by, r.Plan.Faults[0].Kind)
		})
	}
}

// inScratchDir keeps plans and reports out of the package. A worker ends within the hunt, and would leave its directory behind.
func inScratchDir(t *testing.T) {
	if os.Getenv(worker.Env) == "" {
		t.Chdir(t.TempDir())
		require.NoError(t, os.MkdirAll("testdata/zoobreak", 0o777))
		require.NoError(t, os.Mkdir("zoobreak-out", 0o777))
	}
}

func needAllSeeds(t *testing.T) {
	t.Helper()
	if testing.Short() {
		t.Skip("the failing seed may lie beyond the 20 that a hunt runs under -short")
	}
}

// issued counts the runs of a process.
var issued int

// The bug needs a rare seed and a new process. Reused workers would hide it.
func TestAHuntFindsWhatPackageStateHides(t *testing.T) {
	slowtest.ShortSeeds(t)
	needAllSeeds(t)
	inScratchDir(t)
	zootest.Hunt(t, zootest.World{Servers: 1, Clients: 1, Duration: time.Second}, func(p *zootest.Process) {
		issued++
		p.Printf("run %d", issued)
		if issued == 1 && p.Seed().Chance(1, 30) {
			issue(p, func() int64 { return 0 })
		}
	}, zootest.Judge(growing.Checker()), zootest.Expect("ID-grows: seen by a program"))
	reports, _ := filepath.Glob("zoobreak-out/*/report.txt")
	require.Len(t, reports, 1)
	report, err := os.ReadFile(reports[0])
	require.NoError(t, err)
	require.Contains(t, string(report), "deterministic, replayed 2 of 2")
	require.Contains(t, string(report), "Each run had its own process: captured or package-level state")
}

// One seed fails, and only in a new process. It passes unaudited in a reused worker, because the carried-over
// state shows only in later seeds. So the failure is found only if the hunt starts again.
func TestAHuntRepeatsSeedsThatPassedUnaudited(t *testing.T) {
	slowtest.ShortSeeds(t)
	needAllSeeds(t)
	inScratchDir(t)
	hidden, last := uint64(runtime.NumCPU()+18), uint64(runtime.NumCPU()+80)
	seedOf := map[clock.Span]uint64{}
	s := scenarios.Guests(t.Name(), 1, 1, time.Second, time.Second, func(p *zootest.Process, ops []workloads.Op) {
		issued++
		switch seed := seedOf[ops[0].At]; {
		case seed == hidden && issued == 1:
			issue(p, func() int64 { return 0 })
		case seed > hidden:
			p.Printf("run %d", issued)
		}
	}).WithoutFaults()
	s.Name = t.Name() // as in the hunt: a plan is drawn from its seed and this name
	s.Ops = func(key rng.Key, client int) []workloads.Op {
		return []workloads.Op{{Client: client, Do: "lock", Path: "/lock", At: clock.Span(key.Below(1e9))}}
	}
	for seed := range last {
		seedOf[s.Draw(seed + 1).Ops[0].At] = seed + 1
	}
	zootest.HuntScenario(t, s, zootest.Judge(growing.Checker()), zootest.Seeds(int(last)), zootest.Expect("ID-grows: seen by a program"))
}

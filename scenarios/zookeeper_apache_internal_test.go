package scenarios

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/node"
	"github.com/zoobreak/zoobreak/node/bugs"
	"github.com/zoobreak/zoobreak/scenarios/apachezk"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/wire"
	"github.com/zoobreak/zoobreak/workloads"
)

// withoutCrashPoints fits a plan to the built-in servers, whose only point of that kind is the beginning of a sync.
func withoutCrashPoints(p *Plan) {
	for i := range p.Faults {
		c := &p.Faults[i]
		if c.AtCrashPoint() {
			c.On, c.Nth = fault.OnUnsynced, max(1, c.Nth%14-3)
		}
		if c.Stage == fault.Goroutine {
			c.Stage = "logger"
		}
	}
}

// With LONG_TESTS=1 and -v it logs the rates by which the patterns are tuned.
func TestApacheFaultsFindTheSwitchedBugs(t *testing.T) {
	slowtest.EndToEnd(t)
	s, seeds := apacheOnBuiltIn(), uint64(200)
	s.Fix = withoutCrashPoints
	for _, bug := range []bugs.Bug{"", bugs.EpochBeforeHistory, bugs.HistoryAckedUnsaved, bugs.ProposalsDropped, bugs.AcksBeforeHistory} {
		failed, lost := 0, 0
		for seed := uint64(1); seed <= seeds && (slowtest.Long() || failed == 0 && (bug != "" || seed <= 20)); seed++ {
			p := s.Draw(seed)
			if bug != "" {
				p.Bugs = []string{string(bug)}
			}
			require.NoError(t, s.Admit(p))
			out, _ := Run(s, p, Options{})
			failed += min(len(out.Findings()), 1)
			if slices.ContainsFunc(out.Findings(), func(f outcome.Finding) bool { return f.Checker == "durability" }) {
				lost++
			}
		}
		t.Logf("%q: %d of %d seeds fail, %d lose a write", bug, failed, seeds, lost)
		require.Equal(t, bug != "", failed > 0, "bug %q", bug)
	}
}

func TestTheSweepDrawsValidPlansThatCorrectServersPass(t *testing.T) {
	onApache, _ := ApacheSweep() // plans can be drawn without Java, but Admit looks for it
	drawn := map[string]bool{}
	for i := range uint64(100) {
		seed := i * 33 // each has settings of its own
		p := onApache.Draw(seed)
		require.NoError(t, cmp.Or(p.Validate(), onApache.service().observed().admit(p)), "seed %d", seed)
		for _, c := range p.Faults {
			if c.AtCrashPoint() {
				drawn[string(c.Kind)+" "+c.On] = true
			}
		}
	}
	require.Len(t, drawn, 9, "four faults at disk calls and at writes, and a stall at a lock")

	s, withModes := apacheSweepOnBuiltIn(), RawZooKeeper()
	s.Fix, s.Service = withoutCrashPoints, ZooKeeper()
	s.Service.Server, s.Service.Marks = withModes.Server, append(withModes.Marks, node.ReconfigMarks()...)
	for seed := range uint64(16) {
		out, _ := Run(s, s.Draw(seed), Options{})
		require.Empty(t, out.Findings(), "seed %d", seed)
	}
}

func TestTheSweepsFirstPlanKeepsTheClassArchiveOfStoredPlans(t *testing.T) {
	s, _ := ApacheSweep()
	p := s.TrainingPlan(6)
	require.Equal(t, "a29dc9cfc20078d4", fmt.Sprintf("%.8x", sha256.Sum256(p.Compact())))
}

func TestASeedKeepsItsPlanOnApache(t *testing.T) {
	world := func() *Scenario {
		s := Guests("mine", 3, 2, 4*Tick, 20*Tick, func(*guest.Process, []workloads.Op) {})
		s.Production = true
		return s
	}
	onApache := world()
	onApache.OnApache() // plans can be drawn without Java
	require.NotNil(t, onApache.service().observed())
	for seed := range uint64(50) {
		p := onApache.Draw(seed)
		p.TimeZone, p.LeanJVM = "", false // only plans with real processes have these
		builtIn := world().Draw(seed)
		builtIn.Modes.ZooKeeper = "" // Apache's servers are the release that is installed
		builtIn.Faults = slices.DeleteFunc(builtIn.Faults, func(c fault.Clause) bool {
			return c.Kind == fault.Stall && c.On == fault.OnOutdated // only the built-in servers have stages
		})
		require.JSONEq(t, string(builtIn.JSON()), string(p.JSON()))
	}
}

func TestWhatApachesServersCannotDoIsRefused(t *testing.T) {
	require.ErrorContains(t, Wire().OnApache(), "through a client library")
	require.ErrorContains(t, Reconfig().OnApache(), "spares")
	require.NoError(t, Ensemble("observers", 3, 2).fitsApache())
	require.ErrorContains(t, Ensemble("alone", 1, 0).OnApache(), "at least 2")

	p := apacheOnBuiltIn().Draw(1)
	require.NoError(t, apacheHooks{}.admit(p))
	p.Modes = Modes{ReadOnly: true}
	require.ErrorContains(t, apacheHooks{}.admit(p), "only in apache-sweep")
	require.NoError(t, apacheHooks{sweep: true}.admit(p))
	p.Modes.Quotas = true
	require.ErrorContains(t, apacheHooks{sweep: true}.admit(p), "only read_only")
	p.Modes = Modes{ZooKeeper: "3.9.99"}
	require.ErrorContains(t, apacheHooks{sweep: true}.admit(p), "is not installed")
	p.Knobs.FirstCounter = 7
	require.ErrorContains(t, apacheHooks{}.admit(p), "only the knobs")
	p.Faults = []fault.Clause{{Kind: fault.Wipe, Who: fault.Leader(), For: 1}}
	require.ErrorContains(t, apacheHooks{}.admit(p), "faults[0]")

	t.Setenv(apachezk.HomeEnv, t.TempDir())
	_, err := Apache()
	require.Error(t, err)
}

func TestEachVariantOfTheSweepHappensOnApachesServers(t *testing.T) {
	slowtest.LongOnly(t, "each run starts three JVMs")
	t.Setenv(apachezk.HomeEnv, "")
	realproc.Need(t)
	if _, err := apachezk.ClassPath(); err != nil || apachezk.DebianRelease() != string(wire.Version38) {
		t.Skip("needs Debian's package zookeeper 3.8.0")
	}
	s, err := ApacheSweep()
	require.NoError(t, err)
	if !netns.Enter(t) {
		return
	}
	const second = clock.Span(time.Second)
	happens := func(change func(*Plan), want ...string) {
		p := s.TrainingPlan(Engine) // it has no variant
		p.Workload, p.Knobs, p.Duration, p.Session = "writers", Knobs{}, 8*second, 2*second
		p.Ops = []workloads.Op{{Client: 1, Do: "ephemeral", Path: "/e"}, {Client: 2, At: 7 * second, Do: "create", Path: "/p"}}
		change(p)
		require.NoError(t, s.Admit(p))
		out, _ := Run(s, p, Options{History: true, CrossCheck: 1})
		require.Empty(t, slices.DeleteFunc(out.Findings(), func(f outcome.Finding) bool { return f.Known != nil }))
		var seen []string
		for _, f := range out.History.Facts {
			if seen = append(seen, string(f.Kind)); f.Service != nil {
				seen = append(seen, f.Service.Name)
			}
		}
		require.Subset(t, slices.Compact(slices.Sorted(slices.Values(seen))), want)
	}
	happens(func(p *Plan) {
		p.Servers, p.Spares, p.Observers, p.Modes = 5, 1, 1, Modes{Reconfig: true, SkipACL: true}
		p.Ops = append(p.Ops, workloads.Op{Client: 3, At: 2 * second, Do: "reconfig", Value: "-3 +4"})
		p.Faults = []fault.Clause{{Kind: fault.Cut, Who: fault.Client(1), At: 3 * second, For: 4 * second}, {Kind: fault.Restart, Who: fault.Server(3), At: 4 * second}}
	}, "reconfigured", "serves without a vote", "added to its configuration", string(history.SessionExpired), string(history.NodeDeleted))
	happens(func(p *Plan) {
		p.Modes = Modes{ReadOnly: true, LocalSessions: true, UpgradeSessions: true, ZooKeeper: wire.Version38}
		p.Faults = []fault.Clause{{Kind: fault.Kill, Who: fault.Server(2), At: second, For: 4 * second}, {Kind: fault.Kill, Who: fault.Server(3), At: second, For: 4 * second}}
	}, "read-only audit agrees", "upgraded")
	happens(func(p *Plan) {
		p.Modes, p.Previous = Modes{ZooKeeper: wire.Version38}, true
		p.Faults = []fault.Clause{{Kind: fault.Upgrade, Who: fault.Server(2), At: second}}
	}, "upgraded", string(history.VersionStarted))
}

package worker

import (
	"bytes"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/host/guestfs"
)

// State that the programs below keep from one run to the next.
var (
	runs    int
	channel chan int
)

func init() {
	programs["stateless"] = count
	programs["counts runs"] = func(p *guest.Process) {
		runs++
		p.Printf("run %d", runs)
	}
	programs["fails late"] = func(p *guest.Process) {
		if runs++; runs == 12 {
			panic("the twelfth run")
		}
	}
	programs["logs its pid"] = func(p *guest.Process) { p.Printf("%d", syscall.Getpid()) }
	programs["keeps a channel"] = func(p *guest.Process) {
		if channel == nil {
			channel = make(chan int, 100)
		}
		channel <- 1 // fatal in another bubble than the one that made it
		time.Sleep(time.Second)
	}
}

// audited runs seeds 1 to n on one worker, and returns the outcomes and what the pool printed.
func audited(t *testing.T, scenario string, n uint64) (p *Pool, outs []*outcome.Outcome, notices string) {
	t.Helper()
	p, _ = fakePool(t, 1)
	var b bytes.Buffer
	p.Notices = &b
	for seed := range n {
		outs = append(outs, mustRun(t, p, trial.New(scenario, trial.Source{Seed: scenarios.Seed{Root: seed + 1}}, 0)))
	}
	return p, outs, b.String()
}

func tierB(t *testing.T) {
	t.Helper()
	if !guest.Exact {
		t.Skip("digests are compared in tier B only")
	}
	t.Parallel()
}

func TestAuditsLeaveAStatelessProgramAlone(t *testing.T) {
	tierB(t)
	p, starts := fakePool(t, 1)
	for seed := range uint64(40) {
		mustRun(t, p, trial.New("stateless", trial.Source{Seed: scenarios.Seed{Root: seed}}, 0))
	}
	require.Nil(t, p.Lab.Isolation("stateless"))
	require.EqualValues(t, 1+8+1, starts.Load(), "the first worker, the first eight audits, and the 32nd run")
}

func TestCarriedOverStateGivesEachRunAProcess(t *testing.T) {
	tierB(t)
	p, outs, notices := audited(t, "counts runs", 12)
	require.Regexp(t, `^zoobreak: counts runs: using one process per run: captured or package-level state carries over between runs: seed 2 .*\(digest \w+, then \w+\)\n$`, notices)
	require.Zero(t, p.Lab.Isolation("counts runs").Unaudited)
	require.Nil(t, p.Lab.Isolation("stateless"))
	for i, out := range outs {
		fresh, err := p.RunFresh(trial.New("counts runs", trial.Source{Seed: scenarios.Seed{Root: uint64(i + 1)}}, 0))
		require.NoError(t, err)
		require.Equal(t, fresh.Digest, out.Digest, "seed %d", i+1)
	}
}

func TestAFindingThatNeedsEarlierRunsIsNotReported(t *testing.T) {
	tierB(t)
	p, outs, notices := audited(t, "fails late", 24)
	for _, out := range outs {
		require.Empty(t, out.Findings())
	}
	require.Contains(t, notices, `the twelfth run; in worker.init.0.func2", then no finding)`)
	require.Equal(t, 10, p.Lab.Isolation("fails late").Unaudited)
}

func TestANondeterministicProgramIsNotBlamedOnState(t *testing.T) {
	tierB(t)
	_, _, notices := audited(t, "logs its pid", 3)
	require.Contains(t, notices, "seed 2 ran differently even in two new processes")
	require.Equal(t, 1, strings.Count(notices, "using one process per run"), notices)
	require.Equal(t, 1, strings.Count(notices, "is not deterministic"), notices)
}

func TestAChannelFromAnEarlierRunIsNoCrash(t *testing.T) {
	t.Parallel()
	_, outs, notices := audited(t, "keeps a channel", 4)
	for _, out := range outs {
		require.Empty(t, out.Findings())
	}
	require.Contains(t, notices, "package-level state carries over")
}

func TestNoAuditsShowsWhatAReusedWorkerDoes(t *testing.T) {
	tierB(t)
	p, _ := fakePool(t, 1)
	p.NoAudits = true
	q := trial.New("counts runs", trial.Source{Seed: scenarios.Seed{Root: 1}}, 0)
	require.False(t, Agree(mustRun(t, p, q), mustRun(t, p, q)))
}

// serverWithDisk has a server that keeps state from one run to the next.
func serverWithDisk(name string) *scenarios.Scenario {
	server := scenarios.Role{Name: "server", Count: 1, Disk: true, Run: func(p *guest.Process) {
		programs["counts runs"](p)
		<-p.Context().Done()
	}}
	s := scenarios.Cluster(&scenarios.Service{Name: "server", Roles: []scenarios.Role{server}}, time.Second, time.Second)
	s.Name, s.Faults.Max = name, 0
	return s
}

func TestASingleUseWorkerIsKilledUnlessItMayHaveRealFiles(t *testing.T) {
	tierB(t)
	if !guestfs.Supported {
		t.Skip("guests have no disk on this platform")
	}
	for scenario, killed := range map[string]bool{"server with a disk": true, "counts runs": false} {
		p, _, _ := audited(t, scenario, 3)
		require.NotNil(t, p.Lab.Isolation(scenario))
		c := p.idle.take(nil)
		p.idle.put(c)
		require.Equal(t, killed, c == nil, scenario)
	}
}

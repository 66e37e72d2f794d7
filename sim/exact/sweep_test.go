//go:build zoobreak_exact && linux && (amd64 || arm64)

package exact_test

import (
	"context"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/search"
	"github.com/zoobreak/zoobreak/hunt/shrink"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/host/guestfs"
)

// busyOnce makes two disk calls, two network writes and a few synchronizations, in its first incarnation.
func busyOnce(p *guest.Process) {
	if p.Life() == 1 {
		os.WriteFile(p.Dir()+"/state", []byte("x"), 0o600)
		l, _ := net.Listen("tcp", ":1")
		defer l.Close()
		if c, err := net.Dial("tcp", l.Addr().String()); err == nil {
			defer c.Close()
			io.WriteString(c, "x")
			io.WriteString(c, "y")
		}
		twoWorkers(p)
	}
	<-p.Context().Done()
}

// inProcess runs trials without workers.
type inProcess struct {
	s    *scenarios.Scenario
	turn chan struct{}
}

func (inProcess) Size() int          { return 1 }
func (inProcess) Abort()             {}
func (inProcess) Aborted() bool      { return false }
func (inProcess) Audits() bool       { return false }
func (inProcess) Notices() io.Writer { return io.Discard }

func (r inProcess) Carry(q trial.Order) (trial.Result, error) {
	r.turn <- struct{}{}
	defer func() { <-r.turn }()
	p, err := scenarios.ParsePlan(q.Plan)
	if err != nil {
		return trial.Result{}, err
	}
	out, _ := scenarios.Run(r.s, p, scenarios.Options{CrashPoints: q.Keep.Has(trial.CrashPoints)})
	return trial.Result{Answer: trial.Answer{Outcome: out}}, nil
}

func TestASweepReachesEveryCrashPoint(t *testing.T) {
	s := oneServer(busyOnce)
	s.Story, s.Faults.Kinds, s.Faults.Events = nil, []fault.Kind{fault.Kill, fault.PowerLoss}, nil
	strategy, err := search.New(search.Crashes, []*scenarios.Scenario{s}, 1)
	require.NoError(t, err)
	var want, fired []string
	take := func(try search.Try, a trial.Answer) (enough bool) {
		if want == nil {
			want = pointsOf(a.Outcome.CrashPoints)
		} else if strings.HasSuffix(try.Plan.Seed, search.Crashes) && a.Outcome.Faults[0].Fired == 1 {
			// A point is tried with several disk images.
			if point := fmt.Sprint(try.Plan.Faults[0].On, " ", try.Plan.Faults[0].Nth); !slices.Contains(fired, point) {
				fired = append(fired, point)
			}
		}
		return len(fired) == len(want)
	}
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	require.NoError(t, hunt.Search(ctx, inProcess{s, make(chan struct{}, 1)}, faultFree{strategy}, nil, take))
	require.Subset(t, want, []string{"diskcall 2", "netwrite 2", "syncpoint 2"})
	require.ElementsMatch(t, want, fired)
}

// faultFree takes the drawn faults out of the runs that are to be swept.
type faultFree struct{ search.Strategy }

func (f faultFree) Next(n uint64) search.Try {
	try := f.Strategy.Next(n)
	if try.Sweep {
		try.Plan.Faults = nil
	}
	return try
}

func pointsOf(reached []outcome.CrashPoints) (all []string) {
	for _, r := range reached {
		for n := range r.Count {
			all = append(all, fmt.Sprint(r.Event, " ", n+1))
		}
	}
	return all
}

func TestCountingCrashPointsChangesNothing(t *testing.T) {
	s := oneServer(busyOnce)
	plain, _ := scenarios.Run(s, s.Draw(3), scenarios.Options{})
	counted, _ := scenarios.Run(s, s.Draw(3), scenarios.Options{CrashPoints: true})
	require.NotEmpty(t, counted.CrashPoints)
	require.Equal(t, plain.Digest, counted.Digest)
}

// Any pause at a write shows as a late write, and any held goroutine as one that runs late.
func TestNetworkAndSyncPointsAreShrunk(t *testing.T) {
	s := oneServer(func(p *guest.Process) {
		l, _ := net.Listen("tcp", ":1")
		defer l.Close()
		c, _ := net.Dial("tcp", l.Addr().String())
		defer c.Close()
		for turn := make(chan int, 1); p.Running(); time.Sleep(10 * time.Millisecond) {
			began := time.Now()
			io.WriteString(c, "x")
			turn <- 1
			if <-turn; time.Since(began) > 100*time.Microsecond {
				p.Printf("late")
			}
		}
	})
	late := func(p *scenarios.Plan) bool {
		out, _ := scenarios.Run(s, p, scenarios.Options{History: true})
		return len(linesAfter(out, "late")) > 0
	}
	for _, clause := range []string{
		"at 1s on netwrite of server 1 70 for 500ms pause it",
		"at 1s on syncpoint of server 1 70 for 500ms stall it stage goroutine",
	} {
		p := s.Draw(1)
		c, err := fault.Parse(clause)
		require.NoError(t, err)
		p.Faults = []fault.Clause{c, {Kind: fault.Isolate, Who: fault.Client(1), At: c.At, For: c.For}}
		require.True(t, late(p), clause)
		require.Empty(t, linesAfter(runUnder(t, s), "late"))
		small, _ := shrink.Plan(p, late, 200)
		require.Len(t, small.Faults, 1, clause)
		require.Equal(t, c.On, small.Faults[0].On)
		require.Less(t, small.Faults[0].Nth, 5, clause)
	}
}

func TestEachDiskFaultOfAPlanReachesTheServer(t *testing.T) {
	appender := func(p *guest.Process) {
		f, _ := os.Create(p.Dir() + "/log")
		defer f.Close()
		for ; p.Running(); time.Sleep(100 * time.Millisecond) {
			began := time.Now()
			_, err := f.WriteString("entry")
			if err == nil {
				err = f.Sync()
			}
			p.Printf("append: slow %t, %v", time.Since(began) > 200*time.Millisecond, strings.Replace(fmt.Sprint(err), p.Dir(), "", 1))
		}
	}
	const fine = "slow false, <nil>"
	for fault, want := range map[string]string{
		"slowdisk server 1 by 200ms": "slow true, <nil>",
		"failwrite server 1":         "slow false, write /log: input/output error",
		"failsync server 1":          "slow false, sync /log: input/output error",
		"fill server 1":              "slow false, write /log: no space left on device",
	} {
		lines := linesAfter(runUnder(t, oneServer(appender), "at 1s for 500ms "+fault), "append: ")
		require.Equal(t, []string{fine, want, fine}, slices.Compact(lines), fault)
	}
}

// A guest's files are in memory, also those that it maps, so a worker that is killed leaves nothing to clean up.
func TestAKilledWorkerLeavesNoFiles(t *testing.T) {
	const asWorker = "EXACT_TEST_KILLED_WORKER"
	if os.Getenv(asWorker) != "" {
		worker := os.Getpid() // a guest has an id of its own
		s := oneServer(func(p *guest.Process) {
			f, _ := os.Create(p.Dir() + "/mapped")
			f.WriteString("data")
			if _, err := syscall.Mmap(int(f.Fd()), 0, 4, syscall.PROT_WRITE, syscall.MAP_SHARED); err == nil && f.Sync() == nil {
				syscall.Kill(worker, syscall.SIGKILL)
			}
		}).WithoutFaults()
		scenarios.Run(s, s.Draw(1), scenarios.Options{})
		return
	}
	self, err := os.Executable()
	require.NoError(t, err)
	dir := t.TempDir()
	c := exec.Command(self, "-test.run=^"+t.Name()+"$")
	c.Dir, c.Env = dir, append(os.Environ(), asWorker+"=1", "TMPDIR="+dir, "HOME="+dir)
	require.ErrorContains(t, c.Run(), "killed")
	left, err := os.ReadDir(dir)
	require.NoError(t, err)
	require.Empty(t, left)
	require.NoDirExists(t, guestfs.Root)
}

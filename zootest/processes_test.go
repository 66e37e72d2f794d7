package zootest

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/workloads"
)

var asProcesses = Setting("processes", "true")

// starts is package state, which fails any client that shares it with another, or with an earlier incarnation.
var starts int

// dialsByItself stands for a library that takes no dialer.
func dialsByItself(p *Process) *zk.Conn {
	conn, _, _ := zk.Connect(p.Servers(), 4*time.Second, zk.WithLogger(p))
	return conn
}

func usesEveryMethod(t *testing.T) func(*Process) {
	return func(p *Process) {
		starts++
		assert.Equal(t, 1, starts)
		assert.Equal(t, "given", os.Getenv("ZOOTEST_VARIABLE"))
		assert.Equal(t, p.Hosts()[p.Index()-1], p.Host())
		conn := dialsByItself(p)
		t.Cleanup(conn.Close)
		p.Printf("zoobreak: this is no declaration")
		fmt.Print("half a line")
		node, data := fmt.Sprint("/odd name ", p.Index()), []byte("two\nlines \xff%")
		require.NoError(t, p.Attempt("create", func() error { _, err := conn.Create(node, data, 0, zk.WorldACL(zk.PermAll)); return err }))
		p.View(node, data)
		require.NoError(t, p.FencedCounter(node, 2).Write(7))
		_, err := p.FencedCounter(node, 1).Read()
		require.ErrorIs(t, err, guest.ErrStaleToken)
		p.Eventually("all operations are done", false)
		var done []string
		for op := range Planned(p) {
			assert.InDelta(t, time.Duration(op.At), p.Elapsed(), float64(20*time.Millisecond))
			done = append(done, op.Do)
		}
		p.Eventually("all operations are done", slices.Equal(done, []string{"first", "second"}))
		assert.Equal(t, p.Name(), echo(t, p))
		<-p.Context().Done()
	}
}

// echo returns what the process reads from its own listener.
func echo(t *testing.T, p *Process) string {
	l, err := p.Listen("tcp", ":0")
	require.NoError(t, err)
	defer l.Close()
	go func() {
		if c, err := l.Accept(); err == nil {
			io.WriteString(c, p.Name())
			c.Close()
		}
	}()
	assert.Equal(t, p.Host(), l.Addr().(*net.TCPAddr).IP.String())
	c, err := p.DialContext(context.Background(), "tcp", l.Addr().String())
	require.NoError(t, err)
	defer c.Close()
	text, _ := io.ReadAll(c)
	return string(text)
}

// wheel is a timer wheel whose goroutine an init function starts, as dubbo-go has one.
var wheel = make(chan chan struct{})

func turnWheel() {
	for tick := range wheel {
		close(tick)
	}
}

func onWheel(program func(*Process)) func(*Process) {
	return func(p *Process) {
		tick := make(chan struct{})
		wheel <- tick
		wheel <- make(chan struct{}) // which waits until the wheel has turned
		<-tick
		program(p)
	}
}

func init() {
	if os.Getenv("ZOOTEST_WHEEL") != "" {
		go turnWheel()
	}
	pair := World{Servers: 1, Clients: 2, Duration: 3 * time.Second}
	reads := func(then func(*Process)) func(*Process) { return func(p *Process) { readRoot(p); then(p) } }
	victims = append(victims, []testing.InternalTest{
		{Name: "EveryMethod", F: func(t *testing.T) {
			t.Run("a table/row", func(t *testing.T) {
				t.Parallel()
				Hunt(t, pair, usesEveryMethod(t), asProcesses, Operations(func(*rand.Rand, int) []workloads.Op {
					return []workloads.Op{{Do: "first", At: 1e9}, {Do: "second", At: 2e9}}
				}), Accept("variable-not-shared", "each client counts its own starts"))
			})
		}},
		{Name: "Lives", F: func(t *testing.T) {
			Hunt(t, World{Servers: 1, Clients: 2, Kills: true}, func(p *Process) {
				if starts++; starts > 1 {
					panic("package state has outlived a kill")
				}
				if p.Life() > 1 {
					t.Error("it was killed")
				}
				idles(p)
			}, asProcesses)
		}},
		{Name: "FailsAndIsKilled", F: func(t *testing.T) {
			Hunt(t, small, reads(func(*Process) { t.Error("last words"); time.Sleep(time.Millisecond); os.Exit(0) }))
		}},
		{Name: "FailsInCleanup", F: func(t *testing.T) { Hunt(t, small, reads(func(*Process) { t.Cleanup(t.Fail) })) }},
		{Name: "Exits", F: func(t *testing.T) { Hunt(t, small, reads(func(*Process) { os.Exit(0) })) }},
		{Name: "NeverReturns", F: func(t *testing.T) { Hunt(t, small, reads(func(*Process) { <-make(chan int) })) }},
		{Name: "LeaksGoroutines", F: func(t *testing.T) {
			Hunt(t, small, func(p *Process) {
				go readRoot(p)
				for ; p.Running(); time.Sleep(100 * time.Millisecond) {
					go func() { make(chan int) <- 1 }()
				}
			})
		}},
		{Name: "BreaksAnInvariant", F: func(t *testing.T) {
			Hunt(t, small, alone, Always("nothing happens", func(*Tree) error { return errors.New("it did") }), Writes("/w"))
		}},
		{Name: "SharesMemory", F: func(t *testing.T) {
			Hunt(t, small, reads(func(p *Process) { _ = p.Effect("row", func() error { *Shared[int](p)++; return nil }) }))
		}},
		{Name: "InsistsOnSharing", F: func(t *testing.T) { Hunt(t, small, func(p *Process) { Shared[int](p) }, asProcesses) }},
		{Name: "ClusterAsProcesses", F: func(t *testing.T) { HuntCluster(t, dialing("10.0.0.1:1"), asProcesses) }},
		{Name: "Captures", F: func(t *testing.T) {
			holders := map[int]bool{}
			Hunt(t, pair, func(p *Process) {
				readRoot(p)
				holders[p.Index()] = true
				assert.Len(t, holders, 1)
			}, asProcesses)
		}},
		{Name: "DialsByItself", F: func(t *testing.T) {
			Hunt(t, small, func(p *Process) {
				conn := dialsByItself(p)
				defer conn.Close()
				_, _, err := conn.Exists("/")
				assert.NoError(t, err)
			})
		}},
		{Name: "Digests", F: printDigests},
		{Name: "Spins", F: func(t *testing.T) {
			Hunt(t, small, reads(func(*Process) {
				//lint:ignore SA5002 The loop is the bug.
				for starts == 0 {
				}
			}))
		}},
		{Name: "SharesAfterAKill", F: func(t *testing.T) {
			Hunt(t, World{Servers: 1, Clients: 2, Kills: true}, func(p *Process) {
				if p.Life() > 1 {
					Shared[int](p)
				}
				readRoot(p)
			})
		}},
		{Name: "CorrectOnWheel", F: func(t *testing.T) { Hunt(t, small, onWheel(alone)) }},
		{Name: "BrokenOnWheel", F: func(t *testing.T) { Hunt(t, pair, onWheel(unlocked)) }},
	}...)
}

// printDigests runs the plans of some seeds, each with new processes.
func printDigests(t *testing.T) {
	world, program := World{Kills: true, Pauses: true, Clocks: true}, func(p *Process) {
		conn := dialsByItself(p)
		defer conn.Close()
		locker(time.Second)(p, conn)
	}
	if isClient {
		Hunt(t, world, program)
	}
	b, err := world.blueprintOfProcesses(t, program, nil)
	require.NoError(t, err)
	seeds, _ := strconv.ParseUint(os.Getenv("ZOOTEST_SEEDS"), 10, 64)
	for seed := range seeds {
		out, _ := scenarios.Run(b.scenario, b.scenario.Draw(seed+1), scenarios.Options{})
		require.NotEqual(t, outcome.Unknown, out.Verdict, out.Reason)
		require.Greater(t, out.Calls, uint64(1000))
		fmt.Println("digest", out.Digest)
	}
}

// withoutFaults hunts one seed of a victim, and returns its output.
func withoutFaults(t *testing.T, dir, name string, passes bool, args ...string) string {
	t.Helper()
	realproc.Need(t)
	passed, output := victim(t, dir, "^"+name+"$", append(args, "-zoobreak.seeds=1..1", "-zoobreak.no-faults", "-zoobreak.shrink=0", "-zoobreak.workers=1")...)
	require.Equal(t, passes, passed, output)
	return output
}

func TestAClientThatIsAProcessHasEveryMethod(t *testing.T) {
	t.Setenv("ZOOTEST_VARIABLE", "given")
	output := withoutFaults(t, t.TempDir(), "EveryMethod", true)
	require.Contains(t, output, "Not shared: each client was a process")
	require.Contains(t, output, "all operations are done")
}

var signatureAndLine = regexp.MustCompile(`zoobreak\.(?:signature|file|line) .*`)

func TestProcessesHaveTheSameFindingsAtTheSameLines(t *testing.T) {
	slowtest.Mark(t)
	for _, name := range []string{"Broken", "Asserting", "Requiring", "Panicking", "FailsInCleanup", "NeverReturns", "LeaksGoroutines", "BreaksAnInvariant"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			inProcess, apart := withoutFaults(t, t.TempDir(), name, false), withoutFaults(t, t.TempDir(), name, false, "-zoobreak.processes")
			require.Contains(t, apart, "zoobreak.tier process")
			require.Len(t, signatureAndLine.FindAllString(apart, -1), 3)
			require.Equal(t, signatureAndLine.FindAllString(inProcess, -1), signatureAndLine.FindAllString(apart, -1), apart)
		})
	}
}

func TestAnExitHidesNoFailure(t *testing.T) {
	t.Parallel()
	require.Contains(t, withoutFaults(t, t.TempDir(), "FailsAndIsKilled", false, "-zoobreak.processes"), "last words")
	require.Contains(t, withoutFaults(t, t.TempDir(), "Exits", false, "-zoobreak.processes"), "exit code 0")
}

func TestAKillResetsAProcessAndItsPlanReplays(t *testing.T) {
	slowtest.ParallelWithShortSeeds(t)
	realproc.Need(t)
	slowtest.Mark(t)
	dir := t.TempDir()
	passed, found := victim(t, dir, "^Lives$", "-zoobreak.seeds=1..20", "-zoobreak.workers=1", "-zoobreak.shrink=0")
	require.False(t, passed, found)
	require.Regexp(t, `test-failed \[bug\]: processes_test\.go:\d+: it was killed`, found)
	require.Len(t, files(t, filepath.Join(dir, kept, "Lives-*.json")), 1)
	_, replayed := victim(t, dir, "^Lives$", "-zoobreak.seeds=0")
	digest := regexp.MustCompile(`zoobreak\.digest \w+`)
	require.NotEmpty(t, digest.FindString(found))
	require.Equal(t, digest.FindString(found), digest.FindString(replayed), replayed)
}

func TestWhatCannotCrossAProcessIsRefused(t *testing.T) {
	t.Parallel()
	require.Regexp(t, `(?s)calls zootest.Shared.*p\.Counter`, withoutFaults(t, t.TempDir(), "InsistsOnSharing", false))
	require.Contains(t, withoutFaults(t, t.TempDir(), "ClusterAsProcesses", false), "the setting processes goes with zootest.Hunt")
	output := withoutFaults(t, t.TempDir(), "SharesMemory", true, "-zoobreak.processes")
	require.Regexp(t, `warning: .*-zoobreak.processes is ignored: .*p.Effect.*stays in one process`, output)
	require.NotContains(t, output, "zoobreak.tier process")
}

func TestAVariableThatWasNotSharedLeavesNoVerdict(t *testing.T) {
	t.Parallel()
	require.Regexp(t, `no verdict: the program changes a captured variable,`, withoutFaults(t, t.TempDir(), "Captures", false))
}

func TestATestWithoutAVerdictInOneProcessRunsAsProcesses(t *testing.T) {
	slowtest.Mark(t)
	slowtest.ShortSeeds(t)
	t.Setenv("ZOOTEST_WHEEL", "1")
	const continues = asProcessesOnly + `, because package github.com/zoobreak/zoobreak/zootest has a goroutine`
	require.Regexp(t, continues+`(?s:.*)1 seed passed`, withoutFaults(t, t.TempDir(), "CorrectOnWheel", true))
	withoutFaults(t, t.TempDir(), "CorrectOnWheel", true, "-zoobreak.processes", "-zoobreak.accept=variable-not-shared")
	require.NotRegexp(t, continues, withoutFaults(t, t.TempDir(), "CorrectOnWheel", false, "-zoobreak.processes=false"))

	dir := t.TempDir()
	require.Regexp(t, continues+`(?s:.*)rule ME-(?s:.*)-zoobreak.processes=true`, withoutFaults(t, dir, "BrokenOnWheel", false))
	passed, output := victim(t, dir, "^BrokenOnWheel$", "-zoobreak.plan="+files(t, filepath.Join(dir, kept, "*.json"))[0])
	require.False(t, passed, output)
	require.Contains(t, output, "zoobreak.tier process", "a plan says how its clients ran")
}

func TestAFindingOfClientsThatNeverConnectedIsNotKept(t *testing.T) {
	slowtest.Mark(t)
	if !netns.Enter(t) {
		return
	}
	require.NotRegexp(t, asProcessesOnly, withoutFaults(t, t.TempDir(), "DialsByItself", true), "the copy simulates package net")
	dir := t.TempDir()
	output := withoutFaults(t, dir, "DialsByItself", true, onStockRuntime)
	require.Regexp(t, asProcessesOnly+`.*dials by itself(?s:.*)1 seed passed`, output)
	require.NotContains(t, output, "fails:")
	require.Empty(t, files(t, filepath.Join(dir, kept, "*.json")))
}

func TestProcessesGiveEqualDigestsInAnotherShell(t *testing.T) {
	realproc.Need(t)
	slowtest.Mark(t)
	seeds := slowtest.Size(3, 100)
	t.Setenv("ZOOTEST_SEEDS", strconv.Itoa(seeds))
	digests := func() []string {
		passed, output := victim(t, t.TempDir(), "^Digests$")
		require.True(t, passed, output)
		return regexp.MustCompile(`digest \w+`).FindAllString(output, -1)
	}
	first := digests()
	require.Len(t, slices.Compact(slices.Clone(first)), seeds)
	t.Setenv("ZOOTEST_UNUSED", strings.Repeat("x", 10_000))
	t.Setenv("ZOOTEST_ALSO_UNUSED", "1")
	require.Equal(t, first, digests())
}

func TestABusyLoopOfAProcessIsAFinding(t *testing.T) {
	t.Parallel()
	slowtest.LongOnly(t, "the loop spins for many seconds of real time")
	require.Regexp(t, `busy-loop \[bug\].* at .*processes_test\.go:\d+`, withoutFaults(t, t.TempDir(), "Spins", false, "-zoobreak.processes"))
}

func TestARefusalThatNeedsAFaultEndsTheHuntToo(t *testing.T) {
	slowtest.ParallelWithShortSeeds(t)
	realproc.Need(t)
	slowtest.Mark(t)
	passed, output := victim(t, t.TempDir(), "^SharesAfterAKill$", "-zoobreak.processes", "-zoobreak.seeds=1..20", "-zoobreak.workers=1")
	require.True(t, passed, output)
	require.Contains(t, output, "stays in one process")
	require.Contains(t, output, "zoobreak.tier B")
}

func TestARefusalInASavedPlanKeepsTheTestInOneProcess(t *testing.T) {
	t.Parallel()
	realproc.Need(t)
	dir := keeping(t, "SharesMemory-0000.json", calm("SharesMemory"))
	passed, output := victim(t, dir, "^SharesMemory$", "-zoobreak.processes")
	require.True(t, passed, output)
	require.Regexp(t, `stays in one process(?s:.*)1 saved plan and 3 seeds passed`, output)
}

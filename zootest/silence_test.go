package zootest

import (
	"flag"
	"math/rand/v2"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/workloads"
)

func init() {
	add := func(name string, program func(*testing.T, *Process), options ...Option) {
		victims = append(victims, testing.InternalTest{Name: name, F: func(t *testing.T) {
			Hunt(t, small, func(p *Process) { program(t, p); alone(p) }, options...)
		}})
	}
	add("CleanupFails", func(t *testing.T, _ *Process) {
		t.Cleanup(func() { t.Error("runs second") })
		t.Cleanup(func() { t.Fatal("runs first") })
	})
	add("CleanupHangs", func(t *testing.T, _ *Process) { t.Cleanup(func() { <-make(chan bool) }) })
	add("CleanupWaits", func(t *testing.T, p *Process) {
		require.NoError(t, t.Context().Err())
		var wg sync.WaitGroup
		wg.Go(func() { <-t.Context().Done() })
		t.Cleanup(wg.Wait)
		t.Cleanup(func() { p.Counter("db").Read() })
	})
	runs := 0
	add("Captured", func(t *testing.T, _ *Process) { runs++; assert.Equal(t, 1, runs) })
	add("Accumulated", func(t *testing.T, _ *Process) { runs++; assert.Less(t, runs, 3) })
	add("Diffed", func(t *testing.T, _ *Process) { assert.Equal(t, []string{"a", "b"}, []string{"a", "c"}, "members") })
	add("DataRace", func(*testing.T, *Process) {
		var n int
		var wg sync.WaitGroup
		wg.Go(func() { n++ })
		wg.Go(func() { n++ })
		wg.Wait()
	})
	add("Operated", func(t *testing.T, p *Process) {
		for op := range Planned(p) {
			if op.Do == "drop" && p.Elapsed() >= time.Duration(op.At) {
				t.Error("dropped", op.Args)
			}
		}
	}, Operations(func(*rand.Rand, int) []workloads.Op {
		return []workloads.Op{{Do: "put"}, {Do: "drop", Args: "17"}, {Do: "get"}}
	}))
	echo := porcupine.Model{Init: func() any { return 0 }, Step: func(state, in, out any) (bool, any) { return in == out, state }}
	overlapping := func(_ *testing.T, p *Process) {
		for i := range 3 {
			go Record(p, i, func() (int, error) { time.Sleep(time.Second); return i, nil })
		}
	}
	add("Modeled", overlapping, Linearizable[int, int](echo))
	add("Mistyped", overlapping, Linearizable[string, int](echo))
	add("MistypedOutput", overlapping, Linearizable[int, int64](echo))
	add("Unmodeled", overlapping)
	add("Misanswered", func(_ *testing.T, p *Process) { Record(p, 4, func() (int, error) { return 5, nil }) }, Linearizable[int, int](echo))
	victims = append(victims, []testing.InternalTest{
		{Name: "Fuzzed", F: func(t *testing.T) {
			require.NoError(t, flag.Set("test.fuzzworker", "true")) // as in the processes that go test -fuzz starts
			defer flag.Set("test.fuzzworker", "false")
			Hunt(t, small, alone)
		}},
		{Name: "InRapid", F: func(t *testing.T) {
			rapid.Check(t, func(*rapid.T) { t.Run("input", func(t *testing.T) { Hunt(t, small, alone) }) })
		}},
		{Name: "CleanupOfServer", F: func(t *testing.T) {
			server := func(p *Process) {
				t.Cleanup(func() { t.Error("the server runs:", p.Running()) })
				<-p.Context().Done()
			}
			HuntCluster(t, Cluster{Servers: []Role{{Name: "s", Count: 1, Run: server}}, Clients: []Role{{Name: "c", Count: 1, Run: alone}}})
		}},
	}...)
}

func TestNothingOfATestIsDropped(t *testing.T) {
	slowtest.ShortSeeds(t)
	for _, c := range []struct {
		victim string
		passes bool
		says   string
	}{
		{"CleanupFails", false, `runs first; silence_test.go:\d+: runs second`},
		{"CleanupHangs", false, `t.Cleanup has not returned after 1m0s`},
		{"CleanupWaits", true, `PASS`},
		{"CleanupOfServer", false, `the server runs: false`},
		{"Diffed", false, `(?s)\[bug\]: silence_test.go:\d+: members: Not equal.*\n +- \(string\) \(len=1\) "b"\n +\+ `},
		{"Modeled", true, `PASS`},
		{"Mistyped", false, `Record\[int, int\], but the test has Linearizable\[string, int\]: give both the same input type`},
		{"MistypedOutput", false, `^(=== .*\n)*.*zootest: .* has Linearizable\[int, int64\]: give both the same output type`},
		{"Unmodeled", false, `zootest: the program calls Record\[int, int\], but nothing checks those calls`},
		{"Misanswered", false, `(?s)4 -> 5 by client A at \S+ cannot be linearized.*gets 5 \(called at .*Porcupine: .*porcupine.html`},
	} {
		t.Run(c.victim, func(t *testing.T) {
			t.Parallel()
			if !c.passes { // each finding is replayed in 20 new processes
				slowtest.EndToEnd(t)
			}
			passed, output := victim(t, t.TempDir(), "^"+c.victim+"$", "-zoobreak.shrink=0")
			require.Equal(t, c.passes, passed, output)
			require.Regexp(t, c.says, output)
			require.NotRegexp(t, `data race|sim/guest|zootest\.go|asm_`, output)
		})
	}
}

func TestStateOfEarlierRunsIsNamed(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ParallelWithShortSeeds(t)
	seeds := "-zoobreak.seeds=1.." + strconv.Itoa(3*runtime.NumCPU()) // some worker gets a third run
	passed, output := victim(t, t.TempDir(), "^Captured$", seeds)
	require.True(t, passed, output)
	require.Contains(t, output, "using one process per run: captured or package-level state")

	passed, output = victim(t, t.TempDir(), "^Accumulated$", seeds, "-zoobreak.shrink=0", onStockRuntime)
	require.False(t, passed, output)
	require.Contains(t, output, "The usual cause is a captured or package-level variable")
}

func TestOperationsArriveAndShrink(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ParallelWithShortSeeds(t)
	dir := t.TempDir()
	_, output := victim(t, dir, "^Operated$")
	require.Contains(t, output, "dropped 17")
	saved, err := hunt.LoadRepro(files(t, filepath.Join(dir, kept, "*.json"))[0])
	require.NoError(t, err)
	require.Len(t, saved.Plan.Ops, 1)

	_, output = victim(t, dir, "^Operated$", "-zoobreak.seeds=", "-zoobreak.seed=7", "-zoobreak.shrink=0")
	require.Regexp(t, `zoobreak.seed 7\b`, output, "the saved plan must not run before that seed")
}

func TestAHuntInsideRapidIsRefusedOnce(t *testing.T) {
	passed, output := victim(t, t.TempDir(), "^InRapid$")
	require.False(t, passed)
	require.Equal(t, 1, strings.Count(output, "the inputs of rapid.Check cannot reach the program"), output)
}

func TestFuzzingIsRefused(t *testing.T) {
	passed, output := victim(t, t.TempDir(), "^Fuzzed$")
	require.False(t, passed)
	require.Regexp(t, `(?s)the inputs of go test -fuzz cannot reach the program.*zoorapid.Operations`, output)
}

func TestADataRaceIsAFinding(t *testing.T) {
	slowtest.ShortSeeds(t)
	passed, output := victim(t, t.TempDir(), "^DataRace$", "-zoobreak.shrink=0", "-test.timeout=2m")
	require.Equal(t, buildSetting("-race") != "true", passed, output)
	if !passed {
		require.Regexp(t, `(?s)data-race \[bug\].*by goroutine.*silence_test.go.*Previous write.*silence_test.go.*zoobreak.seed 1`, output)
		require.Contains(t, output, "the race detector reports")
		require.NotContains(t, output, "sim/guest")
	}
}

func TestARaceHasOneSignatureInEitherOrder(t *testing.T) {
	put := "  runtime.mapassign()\n      " + standardRoot + "runtime/map.go:9 +0x0\n  a.org/kv.put()\n      /kv/kv_test.go:7 +0x1\n"
	get := "  a.org/kv.get()\n      /kv/kv_test.go:12 +0x1\n  guest.Start()\n      " + moduleRoot + "sim/guest/process.go:3 +0x2\n"
	const head = "==================\nWARNING: DATA RACE\n"
	one := raceFinding(head + "Read at 0x10 by goroutine 8:\n" + get + "\nPrevious write at 0x10 by goroutine 9:\n" + put)
	other := raceFinding(head + "Write at 0x20 by goroutine 5:\n" + put + "\nPrevious read at 0x20 by goroutine 6:\n" + get)
	require.Equal(t, "data-race: in kv.get and kv.put", one.Signature)
	require.Equal(t, one.Signature, other.Signature)
	require.Equal(t, "nothing orders the read at kv_test.go:12 and the write at kv_test.go:7", one.Message)
	require.NotContains(t, one.Detail, "guest.Start")
	require.Nil(t, raceFinding(""))
}

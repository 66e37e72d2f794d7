//go:build zoobreak_exact && linux && (amd64 || arm64)

package exact_test

import (
	"context"
	crand "crypto/rand"
	"errors"
	"expvar"
	"hash/maphash"
	"io"
	"math/rand/v2"
	"net"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/zootest"
)

// withInit is set for workers whose package initialization starts goroutines and timers.
const withInit = "ZOOBREAK_TEST_INIT"

// What libraries keep in package-level variables.
var (
	slot, twoSlots = make(chan struct{}, 1), make(chan struct{}, 2)
	tokens         = func() chan int { c := make(chan int, 1); c <- 0; return c }()
	mutex          sync.Mutex
	readers        sync.RWMutex
	busy           atomic.Bool
	tasks          sync.WaitGroup
	initTime       = time.Now()
	setUp          sync.Once
	alarms         = make(chan chan bool, 100)
	queries        = make(chan chan bool, 100)
	flushes        = make(chan bool, 1)
	logMutex       sync.Mutex
	initTicker     <-chan time.Time
	initStat, _    = os.ReadFile("/proc/self/stat")
	drawnInInit    = []any{crand.Text(), rand.Int(), time.Now().UnixNano(), os.Getpid(), maphash.String(maphash.MakeSeed(), "x"), string(initStat)}
)

func init() {
	if os.Getenv(withInit) == "" {
		return
	}
	initTicker = time.Tick(time.Hour)
	go func() { // a timer wheel
		for c := range alarms {
			time.Sleep(2 * time.Second)
			close(c)
		}
	}()
	go func() {
		for c := range queries {
			<-c
		}
	}()
	go func() { // a logger, which holds its mutex during a slow system call
		for range flushes {
			logMutex.Lock()
			syscall.Nanosleep(&syscall.Timespec{Nsec: 3e6}, nil)
			logMutex.Unlock()
		}
	}()
}

var kept = zootest.Promise{ID: "kept", Quote: "Nothing is lost.", Class: outcome.Bug}

// heartbeat is when the server last completed a step.
type heartbeat struct{ at time.Duration }

// stepping is a server that repeats a step, with a probe that needs a recent one to have succeeded.
func stepping(step func(p *zootest.Process) bool) zootest.Cluster {
	return zootest.Cluster{
		Servers: []zootest.Role{{Name: "s", Count: 1, Disk: true, Run: func(p *zootest.Process) {
			for ; p.Context().Err() == nil; time.Sleep(time.Millisecond) {
				if step(p) {
					zootest.Shared[heartbeat](p).at = p.Elapsed()
				}
			}
		}}},
		Probe: func(p *zootest.Process) error {
			if p.Elapsed()-zootest.Shared[heartbeat](p).at > time.Second {
				return errors.New("no heartbeat")
			}
			return nil
		},
		Duration: 3 * time.Second, Settle: 2 * time.Second,
	}
}

// answering is stepping with a probe that asks over the network.
func answering(step func(p *zootest.Process) bool) zootest.Cluster {
	c := stepping(step)
	c.Settle, c.Servers[0].Run = 8*time.Second, func(p *zootest.Process) {
		for listening := false; p.Context().Err() == nil; {
			if step(p) && !listening {
				l, _ := net.Listen("tcp", ":7")
				listening = true
				context.AfterFunc(p.Context(), func() { l.Close() })
			}
		}
	}
	c.Probe = func(*zootest.Process) error {
		conn, err := net.Dial("tcp", "s:7")
		if err == nil {
			time.Sleep(time.Second)
			conn.Close()
		}
		return err
	}
	return c
}

// registering are servers that add to a table of the standard library, which allows that only once.
func registering(servers int) zootest.Cluster {
	c := stepping(func(*zootest.Process) bool { return slowStep() })
	run := c.Servers[0].Run
	c.Servers[0].Count, c.Servers[0].Run = servers, func(p *zootest.Process) {
		expvar.NewInt("steps")
		run(p)
	}
	return c
}

// slowStep is long enough that the kill of a test hits it.
func slowStep() bool { time.Sleep(300 * time.Millisecond); return true }

func lazyClient(dial func(p *zootest.Process) func() error) zootest.Cluster {
	var request func() error
	use := func(p *zootest.Process) error {
		if request == nil {
			request = dial(p)
		}
		return request()
	}
	return zootest.Cluster{
		Servers: []zootest.Role{{Name: "s", Count: 1, Run: func(p *zootest.Process) {
			l, _ := net.Listen("tcp", ":7")
			context.AfterFunc(p.Context(), func() { l.Close() })
			for c, err := l.Accept(); err == nil; c, err = l.Accept() {
				go io.Copy(io.Discard, c)
			}
		}}},
		Clients:  []zootest.Role{{Name: "c", Count: 1, Run: func(p *zootest.Process) { use(p) }}},
		Probe:    use,
		Duration: 3 * time.Second, Settle: 2 * time.Second,
	}
}

// dialOnce returns a client that does not reconnect. The kill of the server breaks it, and a new process would dial again.
func dialOnce(*zootest.Process) func() error {
	c, err := net.Dial("tcp", "s:7")
	if err != nil {
		return func() error { return err }
	}
	return func() error {
		c.Write([]byte("x"))
		time.Sleep(100 * time.Millisecond)
		_, err := c.Write([]byte("y"))
		return err
	}
}

func writeOutside() bool { return os.WriteFile("/zoobreak-test-refused", nil, 0o600) == nil }

// limited are programs that reach a limit when their server is killed once. Each is correct unless it names a rule.
var limited = map[string]struct {
	cluster zootest.Cluster
	kind    history.LimitKind // that leaves the run undecided
	rule    string            // that the program really breaks
}{
	"semaphore": {kind: history.HeldByKilled, cluster: stepping(func(*zootest.Process) bool {
		slot <- struct{}{}
		defer func() { <-slot }()
		return slowStep()
	})},
	"pool of tokens, with a timeout": {kind: history.HeldByKilled, cluster: stepping(func(*zootest.Process) bool {
		select {
		case t := <-tokens:
			defer func() { tokens <- t }()
			return slowStep()
		case <-time.After(time.Microsecond):
			return !slowStep()
		}
	})},
	"mutex": {kind: history.HeldByKilled, cluster: stepping(func(*zootest.Process) bool {
		mutex.Lock()
		defer mutex.Unlock()
		return slowStep()
	})},
	"TryLock": {kind: history.HeldByKilled, cluster: stepping(func(*zootest.Process) bool {
		if !mutex.TryLock() {
			return false
		}
		defer mutex.Unlock()
		return slowStep()
	})},
	"read lock": {kind: history.HeldByKilled, cluster: stepping(func(*zootest.Process) bool {
		readers.Lock()
		readers.Unlock() //lint:ignore SA2001 it only has to get the lock
		readers.RLock()
		defer readers.RUnlock()
		return slowStep()
	})},
	"Once": {kind: history.HeldByKilled, cluster: stepping(func(*zootest.Process) bool {
		setUp.Do(func() { time.Sleep(1500 * time.Millisecond) })
		return slowStep()
	})},
	"a deadlock of its own": {rule: "service-recovers", cluster: stepping(func(p *zootest.Process) bool {
		if mutex.Lock(); p.Life() == 1 {
			mutex.Unlock()
		}
		return slowStep()
	})},
	"a slot that it leaks itself": {rule: "service-recovers", cluster: stepping(func(p *zootest.Process) bool {
		twoSlots <- struct{}{}
		if slowStep(); p.Life() == 1 {
			<-twoSlots
		}
		return true
	})},
	"data loss beside a held mutex": {rule: kept.ID, cluster: stepping(func(p *zootest.Process) bool {
		if p.Life() == 2 {
			kept.Looked(p, "the data is gone")
		}
		mutex.Lock()
		defer mutex.Unlock()
		return slowStep()
	})},

	"counter": {kind: history.HeldByKilled, cluster: answering(func(*zootest.Process) bool {
		for !busy.CompareAndSwap(false, true) {
			time.Sleep(10 * time.Millisecond)
		}
		defer busy.Store(false)
		return slowStep()
	})},
	"WaitGroup": {kind: history.HeldByKilled, cluster: answering(func(*zootest.Process) bool {
		tasks.Go(func() { time.Sleep(2 * time.Second) })
		tasks.Wait()
		time.Sleep(time.Second)
		return true
	})},
	"no recovery beside a WaitGroup": {rule: "service-recovers", cluster: answering(func(p *zootest.Process) bool {
		tasks.Go(func() { slowStep() })
		return slowStep() && p.Life() == 1
	})},
	"no recovery that a killed incarnation could conceal": {rule: "service-recovers", cluster: stepping(func(p *zootest.Process) bool {
		return slowStep() && p.Life() == 1
	})},
	"registry":                {kind: history.SharedState, cluster: registering(1)},
	"registry of two servers": {kind: history.SharedState, cluster: registering(2)},
	"a panic on recovery": {rule: "guest-panic", cluster: stepping(func(p *zootest.Process) bool {
		if p.Life() > 1 {
			panic("bad log")
		}
		return slowStep()
	})},
	"a panic without faults": {rule: "guest-panic", cluster: stepping(func(*zootest.Process) bool { panic("always") })},
	"uptime":                 {cluster: stepping(func(*zootest.Process) bool { return time.Since(initTime) > 50*time.Second && slowStep() })},

	"shared connection": {kind: history.SharedConnection, cluster: lazyClient(dialOnce)},
	"shared client": {kind: history.SharedConnection, cluster: lazyClient(func(p *zootest.Process) func() error {
		requests := make(chan chan error)
		go func() {
			send := dialOnce(p)
			for reply := range requests {
				reply <- send()
			}
		}()
		return func() error {
			reply := make(chan error, 1)
			requests <- reply
			return <-reply
		}
	})},
	"a client that never reconnects": {rule: "service-recovers", cluster: func() zootest.Cluster {
		c, broken := lazyClient(dialOnce), errors.New("not tried")
		c.Clients[0].Run = func(p *zootest.Process) {
			for send := dialOnce(p); p.Running(); time.Sleep(100 * time.Millisecond) {
				broken = send()
			}
		}
		c.Probe = func(*zootest.Process) error { return broken }
		return c
	}()},

	"timer wheel": {kind: history.OutsideSimulation, cluster: stepping(func(*zootest.Process) bool {
		c := make(chan bool)
		alarms <- c
		return !<-c
	})},
	"timer": {kind: history.OutsideSimulation, cluster: stepping(func(*zootest.Process) bool { return !(<-initTicker).IsZero() })},
	"goroutine that receives": {kind: history.OutsideSimulation, cluster: stepping(func(*zootest.Process) bool {
		c := make(chan bool)
		queries <- c
		c <- true
		return true
	})},
	"logger": {cluster: stepping(func(*zootest.Process) bool {
		select {
		case flushes <- true:
		default:
		}
		syscall.Nanosleep(&syscall.Timespec{Nsec: 1e6}, nil) // the logger starts to flush
		logMutex.Lock()
		logMutex.Unlock() //lint:ignore SA2001 it only has to get the lock
		return slowStep()
	})},
	"no recovery beside an idle wait for a timer": {rule: "service-recovers", cluster: stepping(func(p *zootest.Process) bool {
		go func() { <-initTicker }()
		return slowStep() && p.Life() == 1
	})},

	"refused call": {kind: history.RefusedCall, cluster: stepping(func(*zootest.Process) bool { return slowStep() && writeOutside() })},
	"refused call on recovery": {kind: history.RefusedCall, cluster: stepping(func(p *zootest.Process) bool {
		if p.Life() > 1 && !writeOutside() {
			panic("cannot write the crash report")
		}
		return slowStep()
	})},
	"no recovery beside a refused call": {rule: "service-recovers", cluster: stepping(func(p *zootest.Process) bool {
		writeOutside()
		return slowStep() && p.Life() == 1
	})},
}

// printing programs log a value, and leave a goroutine behind, so that no worker is reused and audited.
var printing = map[string]func() any{
	"init": func() any { return drawnInInit },
	"proc": func() any {
		var all []string
		for _, name := range []string{"/proc/self/stat", "/proc/meminfo", "/proc/uptime", "/proc/sys/kernel/random/uuid"} {
			b, err := os.ReadFile(name)
			if _, statErr := os.Stat(name); err != nil || statErr != nil || len(b) == 0 {
				panic(errors.Join(err, statErr))
			}
			all = append(all, string(b))
		}
		return all
	},
	"real file": func() any {
		f, _ := os.Open("/dev/urandom")
		defer f.Close()
		b := make([]byte, 8)
		f.Read(b)
		return b
	},
}

// sharing is two clients with one connection that does not survive the kill. Each fails without the other, too.
func sharing() zootest.Cluster {
	c := lazyClient(dialOnce)
	use, broken := c.Probe, errors.New("not tried")
	c.Clients[0].Count, c.Clients[0].Run = 2, func(p *zootest.Process) {
		for time.Sleep(time.Duration(p.Instance()) * 100 * time.Millisecond); p.Running(); time.Sleep(100 * time.Millisecond) {
			broken = use(p)
		}
	}
	c.Probe = func(*zootest.Process) error { return broken }
	return c
}

func scenarioNamed(name string) *scenarios.Scenario {
	c := limited[name].cluster
	if name == "sharing" {
		c = sharing()
	}
	if say := printing[name]; say != nil {
		c = stepping(func(p *zootest.Process) bool {
			p.Printf("%v", say())
			go func() { select {} }()
			return slowStep()
		})
	}
	s := c.Scenario()
	s.Faults.Max = 0
	s.Name, s.Checkers = name, append(s.Checkers, kept.Checker())
	s.Fix = func(p *scenarios.Plan) {
		p.Faults = []fault.Clause{{Kind: fault.Kill, Who: fault.Server(1), At: clock.Span(time.Second), For: clock.Span(100 * time.Millisecond)}}
	}
	return s
}

// poolOf returns workers that run the test up to this call, and then serve the scenarios above.
func poolOf(t *testing.T) *worker.Pool {
	if os.Getenv(worker.Env) != "" {
		worker.Serve(worker.InFile(), worker.OutFile(), func(name string) (*scenarios.Scenario, error) { return scenarioNamed(name), nil })
		os.Exit(0)
	}
	pool := worker.NewPool(1, func() *exec.Cmd {
		c := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$")
		c.Env = []string{withInit + "=1"}
		return c
	})
	t.Cleanup(pool.Close)
	return pool
}

func TestALimitIsNamedAndHidesNoBug(t *testing.T) {
	pool := poolOf(t)
	for name, c := range limited {
		t.Run(name, func(t *testing.T) {
			out, err := pool.RunFresh(trial.New(name, trial.Source{Seed: scenarios.Seed{Root: 1}}, trial.History))
			require.NoError(t, err)
			var rules []string
			for _, f := range out.Findings() {
				rules = append(rules, f.Rule)
			}
			require.Equal(t, c.rule, strings.Join(rules, " "), "%+v", out.Limits)
			l, _ := out.Undecided()
			require.Equal(t, c.kind, l.Kind, out.Reason)
			if c.kind != "" {
				require.Contains(t, out.Reason, "limits_test.go:", "the place")
				require.Contains(t, out.Reason, l.Remedy)
			}
			if out.History != nil && len(out.History.End.Limits) == len(out.Limits) { // the others come from control runs
				s := scenarioNamed(name)
				require.Equal(t, out.Verdict, scenarios.Recheck(s, s.Draw(1), out).Verdict, "from the history alone")
			}
		})
	}
}

func huntOf(t *testing.T, pool *worker.Pool, name string) (s hunt.Summary, notices string) {
	var b strings.Builder
	pool.Notices = &b
	s, found, err := hunt.Hunt(t.Context(), hunt.Config{Scenarios: []*scenarios.Scenario{scenarioNamed(name)}, From: 1, To: 2, Pool: pool})
	require.NoError(t, err)
	require.Empty(t, found)
	return s, b.String()
}

func TestAHuntNamesTheLimit(t *testing.T) {
	pool := poolOf(t)
	s, _ := huntOf(t, pool, "refused call")
	require.Len(t, s.Undecided, 1)
	require.Regexp(t, `^2 runs are undecided because of a limit of the simulator, first seed 1 of refused call
  Cause: .* tried to change a file outside its simulated disk, which zoobreak refused
  Place: +limits_test.go:\d+ \(exact_test.writeOutside\)
  Remedy: +keep files under p.Dir\(\).*
  Symptom: +service-recovers: `, strings.Join(s.Undecided[0].Lines(), "\n"))
}

func TestAHuntFindsABugBehindASharedConnection(t *testing.T) {
	pool, s := poolOf(t), scenarioNamed("sharing")
	out, err := pool.RunFresh(trial.New(s.Name, trial.Source{Seed: scenarios.Seed{Root: 1}}, 0))
	require.NoError(t, err)
	l, _ := out.Undecided()
	require.Equal(t, history.SharedConnection, l.Kind)

	_, found, err := hunt.Hunt(t.Context(), hunt.Config{Scenarios: []*scenarios.Scenario{s}, From: 1, To: 1, Pool: pool})
	require.NoError(t, err)
	require.NotEmpty(t, found)
	require.Equal(t, "service-recovers", found[0].Finding.Rule)
	require.Equal(t, 1, found[0].Plan.Size().Clients)
}

func TestAPassingHuntNoticesNondeterminism(t *testing.T) {
	pool := poolOf(t)
	for _, name := range []string{"init", "proc"} {
		_, notices := huntOf(t, pool, name)
		require.Empty(t, notices, name)
	}
	_, notices := huntOf(t, pool, "real file")
	require.Regexp(t, `(?s)real file is not deterministic.*two runs differ from event \d+ on.*the first logged line that differs.*`+
		`likely source: [^\n]* opened the real file "/dev/urandom", at limits_test.go:\d+`, notices)
	require.Equal(t, 1, strings.Count(notices, "not deterministic"))
}

// Libraries compare the second result with the third argument, which Linux leaves in that register.
func TestASimulatedCallKeepsItsSecondResult(t *testing.T) {
	if runtime.GOARCH != "amd64" {
		t.Skip("the register differs")
	}
	var second uintptr
	s := stepping(func(p *zootest.Process) bool {
		f, _ := os.Create(p.Dir() + "/f")
		defer f.Close()
		_, second, _ = syscall.Syscall(syscall.SYS_FTRUNCATE, f.Fd(), 10, 77)
		return slowStep()
	}).Scenario()
	s.Faults.Max = 0
	scenarios.Run(s, s.Draw(1), scenarios.Options{})
	require.EqualValues(t, 77, second)
}

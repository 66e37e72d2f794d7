package zootest

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"runtime"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/defaults"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/workloads"
)

// Process is one client process, as the program under test sees it. The package's overview has the methods that most programs need,
// and "go doc github.com/zoobreak/zoobreak/sim/guest.Process" lists all.
type Process = guest.Process

// Shared returns the T that all programs of a run share, initially zero, such as the table of a mock database. Access it
// only inside p.Query and p.Effect. It keeps all clients in one process, and fails a test that has the setting processes.
func Shared[T any](p *Process) *T { return guest.Shared[T](p) }

// World is the shape of the simulated world. Zero fields take the default.
type World struct {
	Servers  int           // default 3
	Clients  int           // processes that run the program; default 3
	Session  time.Duration // roughly the session timeout that the program requests; faults are drawn around it; default 4s
	Duration time.Duration // virtual time in which faults happen; default 10s
	// Settle is how long programs have after the faults to make their declarations true, and then to return. By default they
	// have 30s plus 8 sessions for the first, and 4s plus 2 sessions, at least 10s, for the second. That is never shortened.
	// It also replaces the time in which a deposed leader that is connected must notice: a session plus 2s.
	Settle time.Duration

	// MinSession and MaxSession limit the session timeouts that the servers grant, as minSessionTimeout and maxSessionTimeout
	// do in zoo.cfg. The defaults are 1s and 40s.
	MinSession, MaxSession time.Duration

	// Each of these adds its fault to half of the runs. See docs/faults.md.
	Moves    bool // servers restart at new addresses under the same names; the program must connect by name
	DataLoss bool // the ensemble comes back empty, or from an old backup; locks are excused until the clients have recovered

	// These add faults of the clients to all seeds. Strong seeds have pauses and kills in any case.
	Pauses   bool // processes are also paused, as by a long garbage collection
	Kills    bool // they are also killed or lose power, and the program is run again: see p.Life
	Clocks   bool // their clocks also run fast or slow, freeze, and jump
	Slowness bool // they are also slow: their reads and writes on the network take time, and queue up

	// ZooKeeper is the release that the servers behave like: "3.8", "3.9", "3.10", or one such as "3.8.4". The default is 3.8.8.
	ZooKeeper string
	// Import is a dataDir of Apache ZooKeeper, which is only read. Every run starts from its znodes, without the
	// ephemeral ones. Findings replay as long as it holds the same znodes, so use a copy, such as one in testdata.
	// ImportLog is that ZooKeeper's dataLogDir, if it has one. "none" accepts a snapshot whose log is missing.
	Import, ImportLog string
	// Apache runs unmodified servers of Apache ZooKeeper in place of the built-in ones, to confirm a finding. A run then takes
	// seconds. The test fails on a machine that lacks Java or ZooKeeper. See docs/apache.md.
	Apache bool
}

// settings returns those of the fields.
func (w World) settings() settings.Settings {
	x := settings.Settings{
		Ensemble: w.Servers, Clients: w.Clients, Session: w.Session, Duration: w.Duration, Settle: w.Settle,
		MinSession: w.MinSession, MaxSession: w.MaxSession, Apache: w.Apache,
	}
	x.AddIf(w.Pauses, settings.Pauses)
	x.AddIf(w.Kills, settings.Kills)
	x.AddIf(w.Clocks, settings.Clocks)
	x.AddIf(w.Slowness, settings.Slowness)
	x.AddIf(w.Moves, settings.Moves)
	x.AddIf(w.DataLoss, settings.DataLoss)
	return x
}

func (w World) blueprint(t *testing.T, program func(p *Process), options []Option, asProcesses bool) (b blueprint, err error) {
	t.Helper()
	b = blueprint{facts: settings.OneProgram | settings.GoProgram, options: withProgram(options, program)}
	if !asProcesses {
		original := w
		b.asProcesses = func() (blueprint, error) { return original.blueprintOfProcesses(t, program, options) }
	}
	b.rebuild = func(x settings.Settings) (*scenarios.Scenario, error) {
		t.Helper()
		w.Servers, w.Clients, w.Apache = x.Ensemble, x.Clients, x.Apache
		w.Session, w.Duration, w.Settle = x.Session, x.Duration, x.Settle
		s := w.orDefault().scenario(t.Name(), program, asProcesses)
		if asProcesses {
			passOnFailureAbove(t, s)
		}
		return s, w.setUpZooKeeper(t, s)
	}
	b.scenario, err = b.rebuild(w.settings())
	return b, err
}

func withProgram(options []Option, program func(p *Process)) []Option {
	return append(slices.Clip(options), operationsOfProgram, func(h *goTest) { h.program = program })
}

func (w World) orDefault() World {
	w.Servers, w.Clients = cmp.Or(w.Servers, 3), cmp.Or(w.Clients, 3)
	w.Session, w.Duration = cmp.Or(w.Session, defaults.Session), cmp.Or(w.Duration, defaults.Duration)
	return w
}

// Hunt runs the program on every client of the world, once for each seed. The seeds are fixed, so that a commit has one
// verdict: 100 of them, or 20 under -short, unless flags choose others. Plans saved under testdata/zoobreak run first. After
// a failure the hunt finishes its strong seeds, and lists each distinct bug with a shrunk plan.
//
// Runs are deterministic, because they happen in a copy of the test binary that Hunt builds: see the package's overview.
//
// The program must return soon after p.Running() becomes false. That happens when all faults are over and its declarations
// (see Process.View) have had time to become true. A hang, a busy loop, a leak, lost credentials and a client that never
// recovers are findings without any code in the test. So is a run in which the program calls t.Error or t.Fatal.
//
// Runs happen in child processes, which execute the test function up to this call. On Linux, the files that they write there
// stay private. Call Hunt once in a test or subtest. Parallel tests hunt one at a time. At least the last tenth of go test's
// -timeout is reserved for reporting; a hunt for which no time is left fails.
func Hunt(t *testing.T, w World, program func(p *Process), options ...Option) {
	t.Helper()
	if err := w.check(); err != nil {
		t.Fatalf("zootest: invalid world: %v", err)
	}
	if isClient {
		adoptVariables()
		blueprint{options: withProgram(options, program)}.withOptions(t, scenario(t.Name(), w.orDefault(), program)).beClient()
	}
	b, err := w.blueprint(t, program, options, false)
	if err != nil {
		t.Fatalf("zootest: %s", printable.Line(err.Error()))
	}
	b.hunt(t)
}

// HuntScenario is Hunt for a custom scenario, which takes the test's name. See package scenarios. For Go clients of the servers
// in a scenario file, see [github.com/zoobreak/zoobreak/scenarios/spec.ReadWithClients].
func HuntScenario(t *testing.T, s *scenarios.Scenario, options ...Option) {
	t.Helper()
	blueprint{scenario: s, options: options}.hunt(t)
}

func (b blueprint) hunt(t *testing.T) {
	t.Helper()
	refuseLostInputs(t)
	adoptVariables()
	b.withOptions(t, b.scenario) // an invalid option fails here, at the caller's line
	b.refuseDebugger(t)
	b.workerRuntime = runtimeFor(t)
	b.refuseDisks(t)
	h := b.prepare(t)
	if os.Getenv(worker.Env) != "" {
		h.serve(b)
		return
	}
	onlyOnce(t)
	dependOnVariables()
	h.carryOut(b)
	if h.isRefused {
		again := b.prepare(t, processesEntry(false))
		again.flags = []string{"-zoobreak." + processesSetting + "=false"}
		again.carryOut(b)
	}
}

// prepare returns the hunt with its settings. The entries override all others.
func (b blueprint) prepare(t *testing.T, entries ...settings.Entry) *goTest {
	t.Helper()
	h, err := b.fitted(t, entries...)
	if err != nil {
		t.Fatalf("zootest: %s", printable.Line(err.Error()))
	}
	h.caller = userLine()
	return h
}

func (b blueprint) fitted(t *testing.T, entries ...settings.Entry) (h *goTest, err error) {
	t.Helper()
	err = settings.Request{From: settings.GoTest, Entries: append(sharedEntries(), entries...)}.Fit(func(r settings.Request) (err error) {
		h, err = b.configured(t, r)
		return err
	})
	return h, err
}

func (h *goTest) carryOut(b blueprint) {
	h.t.Helper()
	h.admit()
	h.warnOfFile()
	turn.Lock()
	defer turn.Unlock()
	h.assignWorkers()
	h.pool = newPool(cmp.Or(h.settings.Workers, runtime.NumCPU()), h.command())
	defer h.pool.Close()
	if deadline, margin, has := reportingTime(h.t); has {
		h.pool.Deadline = deadline.Add(-margin / 8) // for a run that hangs
	}
	report := h.wantsReport()
	ctx, cancel := beforeDeadline(h.t)
	defer cancel()
	h.completeTest()
	h.chooseWay(ctx, b)
	h.warnOfSettings()
	h.warnIfUnreadable()
	h.run(ctx)
	if report && !h.isRefused {
		h.reportRun()
	}
}

// hunting has the tests that have called Hunt, and have not ended.
var hunting sync.Map

// onlyOnce refuses a second hunt of a test: its workers would stop at the first, and run the program of that.
func onlyOnce(t *testing.T) {
	t.Helper()
	if _, again := hunting.LoadOrStore(t, true); again {
		t.Fatal("zootest: a test can hunt only once; give each hunt its own subtest, with t.Run")
	}
	t.Cleanup(func() { hunting.Delete(t) })
}

// turn is for one hunt at a time: each has a worker for every processor.
var turn sync.Mutex

func scenario(name string, w World, program func(p *Process)) *scenarios.Scenario {
	return w.scenario(name, program, false)
}

func (w World) scenario(name string, program func(p *Process), asProcesses bool) *scenarios.Scenario {
	s := scenarios.Guests(name, w.Servers, w.Clients, w.Session, w.Duration, func(p *Process, _ []workloads.Op) { program(p) })
	s.Production = true
	if asProcesses {
		runAsProcesses(s)
	}
	scenarios.Begin(s, w.settings())
	w.settle(s)
	return s
}

// goTest is one call of Hunt.
type goTest struct {
	pending []reports.Warning // that came before the test was complete

	t        *testing.T
	scenario *scenarios.Scenario
	caller   place // who called Hunt
	pool     *worker.Pool
	test     *regression.Test        // nil until completeTest
	accepted []regression.Acceptance // given to Accept
	judges   []string                // the names of the caller's own
	models   []callTypes             // given to Linearizable
	kinds    []fault.Kind            // given to Kinds
	early    string                  // see cutShort
	shown    time.Time               // when the last line of progress was printed

	settings        settings.Resolved
	entries         []settings.Entry // given to Setting
	faultsOffByFlag bool             // the test itself asks for faults

	program func(*Process) // of a World; otherwise nil
	way
	workerRuntime
	lost scenarios.Uncontrolled

	assignment    assignment
	raceVariables []string
	inputLogs     inputLogs
	reachesTest   bool // the programs of a run have captured the test

	previewed bool     // the steps of a finding were shown while the hunt went on
	isRefused bool     // see takeBackProcesses
	flags     []string // that workers and printed commands get after those that were typed
}

// admit fails the test if what is asked for cannot be.
func (h *goTest) admit() {
	h.t.Helper()
	if h.t.Failed() {
		h.t.Fatal("zootest: nothing is hunted: the test has already failed, so every run would fail")
	}
	if err := admitFirstPlan(h.scenario); err != nil {
		h.t.Fatalf("zootest: invalid world: %v", err)
	}
	h.admitSettings()
	h.admitAcceptances()
	h.demandExact()
}

func (h *goTest) run(ctx context.Context) {
	h.t.Helper()
	switch told := os.Getenv(hunt.PlansEnv); {
	case ctx.Err() != nil:
		h.t.Fatalf("zootest: nothing was run: %s", noTime())
	case interrupted.Load():
		h.t.Fatal("zootest: nothing was run: interrupted")
	case inlineFor(h.t.Name()) != nil:
		h.runInline(ctx, inlineFor(h.t.Name()))
	case *breakFlag != "":
		h.stopBefore(*breakFlag)
	case *planFlag != "":
		h.runGiven(ctx, givenPlan())
	case told != "":
		h.tellKept(ctx, told)
	default:
		h.runTest(ctx)
	}
}

// cutShort says so, in a line, if a hunt has ended for want of time.
func cutShort(ctx context.Context, s hunt.Summary) string {
	if ctx.Err() == nil {
		return ""
	}
	return fmt.Sprintf("The hunt stopped after %d seeds, because the test's timeout is near.\n%s", s.Runs, regression.LeftOut(s))
}

func noTime() string {
	return fmt.Sprintf("the -timeout of %v, which covers all tests of the package, is nearly used up; raise it, or run fewer seeds", timeout())
}

// lastWords is what a busy machine may need to end the runs that are under way.
const lastWords = 10 * time.Second

// reportingTime returns the deadline of a test, and how much of the time before it is reserved for the report. The test binary dies
// at its deadline without a word about seeds.
func reportingTime(t *testing.T) (deadline time.Time, margin time.Duration, has bool) {
	if deadline, has = t.Deadline(); has {
		whole := timeout() // and not what is left of it, of which hunt after hunt would leave nothing
		margin = max(whole/10, min(whole/2, lastWords))
	}
	return deadline, margin, has
}

// beforeDeadline ends when that time begins.
func beforeDeadline(t *testing.T) (context.Context, context.CancelFunc) {
	if deadline, margin, has := reportingTime(t); has {
		return context.WithDeadline(context.Background(), deadline.Add(-margin))
	}
	return context.WithCancel(context.Background())
}

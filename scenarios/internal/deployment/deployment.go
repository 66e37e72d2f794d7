package deployment

import (
	"errors"
	"math"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/net/capture"
	"github.com/zoobreak/zoobreak/scenarios/internal/etcdtap"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/callsites/processes"
	"github.com/zoobreak/zoobreak/sim/fault/lostreply"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
	"github.com/zoobreak/zoobreak/sim/host/supervisor"
	"github.com/zoobreak/zoobreak/sim/host/trap"
	"github.com/zoobreak/zoobreak/sim/host/trap/budget"
	"github.com/zoobreak/zoobreak/sim/host/trap/tape"
	"github.com/zoobreak/zoobreak/workloads/workload"
)

// World is what a deployment needs of its run.
type World interface {
	// Sim has the kernel, the log and the machines.
	Sim() *sim.World
	// Pass lets virtual time pass. It returns ErrStopped if the kernel is stopped before or during that time.
	Pass(time.Duration) error
	// PassWhile passes time in short steps while a condition holds, up to a limit.
	PassWhile(limit time.Duration, holds func() bool) error
	Warn(history.Warning)

	// SpecOf describes the guest of a machine that no fault selects.
	SpecOf(*sim.Machine) guest.Spec
	// StartServer and StartClient start the first incarnation of a process of any kind.
	StartServer(n int)
	StartClient(n int)
	// HoldAfterPowerLoss makes a guest server call powered when its power returns, and wait for the supervisor.
	HoldAfterPowerLoss(server int, powered func())
	// Empty returns a new world with the same plan and no machines.
	Empty() World
}

// ErrStopped ends every wait in a run whose kernel has been stopped. It is no failure by itself.
var ErrStopped = errors.New("the run was stopped")

// Forever is the limit of a wait that ends only by its condition.
const Forever time.Duration = math.MaxInt64

// Options are what a run decides for its processes. The zero value is usable.
type Options struct {
	History    bool                     // keep output and traffic
	RealInputs bool                     // report inputs from the real machine, which matter only where two runs are compared
	Sites      bool                     // collect call sites
	Writes     bool                     // watch the writes of an existing test, with their call sites
	Print      func(history.OutputLine) // gets the output as it comes
	Tape       *tape.Session            // nil without snapshots
	Forecasts  *trap.Forecasts          // nil: all calls trap
	Archives   Archives
	Launcher   trap.Launcher // nil unless the clients are plain processes
	// Attach, if set, is called for each server before its guest is made.
	Attach func(server int, c *trap.Config)
	// FailedAlone is set if an earlier start has shown that the probe does not succeed without clients.
	FailedAlone *history.SetupError
}

// Deployment is the real processes of one run, with the supervisor and the ready workload. Guests in Go use those two as
// well, so every run has a Deployment, which may have no process.
type Deployment struct {
	world    World
	sim      *sim.World
	log      *history.Log
	scenario *resolved.Scenario
	plan     *resolved.Plan
	options  Options

	guests         []*trap.Guest
	roles          []string       // of each guest
	transcripts    []*transcript  // likewise
	hosts          []capture.Host // likewise
	clients        []*trap.Guest
	goClients      []*goClient // they are not among the clients
	holdsGreetings bool        // see goClient.greet
	servers        []*trap.Guest
	probe          *trap.Guest
	containerProbe *containerProbe // may be nil
	budget         *budget.Budget
	volumes        map[string]*fs.Disk // by name

	successors    []*successor
	current       map[int]int // the successor that has the place of a process of the plan
	deployedNames socket.Deployed

	starter    *starter // see ownStarter
	supervisor *supervisor.Driver
	tasks      [supervisor.Tasks]*supervisedTask // each is added when it is first needed
	workload   drivenWorkload
	claims     claims
	restarts   []*clientRestarts // of the clients that have exited after they had lost ZooKeeper

	sites         *processes.Collector // nil: call sites are not collected
	writes        *lostreply.Watcher   // nil: they are not watched
	awaitedFinish bool

	etcd    etcdtap.Observer
	packets *capture.Recorder // nil: traffic is not captured
	sent    *capture.Recorder // the same packets, also of a run that needs them only to find secrets
	secrets learned
	opened  map[recorded.Input]bool
	echoTo  func(process, line string)
	muted   bool

	failure      error
	reached      []history.Limit
	leftOpen     []history.Fact
	diedAtStart  bool // see history.End
	warnedOfDate bool
}

// New returns a deployment without processes. The world must have no machines yet.
func New(w World, s *resolved.Scenario, p *resolved.Plan, o Options) *Deployment {
	d := newEmpty(w, s, p)
	d.options = o
	if s.Kinds.HasRealProcesses() {
		d.budget = budget.New(budget.Default)
	}
	if o.Sites || o.Writes {
		var packages []string
		if s.System != nil {
			packages = s.System.Packages
		}
		d.sites = processes.New(d.log, d.now, packages)
	}
	d.beginCapture()
	d.beginSecrets()
	d.watchClaims()
	d.addSupervisor()
	return d
}

func newEmpty(w World, s *resolved.Scenario, p *resolved.Plan) *Deployment {
	return &Deployment{world: w, sim: w.Sim(), log: w.Sim().Log, scenario: s, plan: p}
}

// Supervisor decides about the restarts and the recovery of all guest servers.
func (d *Deployment) Supervisor() *supervisor.Driver { return d.supervisor }

// Workload is what the clients of a ready workload share. Its Kind is empty if there is none.
func (d *Deployment) Workload() *workload.Run { return &d.claims.run }

// Mute drops the output from now on, because the run is over.
func (d *Deployment) Mute() { d.muted = true }

func (d *Deployment) now() clock.Instant { return d.sim.Kernel.Now() }

// addHost adds a machine that no fault selects.
func (d *Deployment) addHost(address string) guest.Spec {
	return d.world.SpecOf(d.sim.AddMachine(address))
}

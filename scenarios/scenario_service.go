package scenarios

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/invariant"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/scenarios/internal/runner"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/workloads"
)

// Service is a system under test: its servers, what clients may ask of it, what it promises, and how it is judged.
// ZooKeeper returns the built-in one.
type Service struct {
	// Name names the service in plans and reports. A service without one is taken to speak ZooKeeper's protocol, and
	// gets its Port, Decode and CrossChecks.
	Name string
	// Roles say what the servers are, in order. Those of a role with a program are guests; the others run Server.
	Roles []Role
	// Server boots server id, from 1. What it kept in an earlier life is on its disk.
	Server func(w World, id int) sim.Boot
	// Operations are what plans may ask of its clients. Without any, plans have ZooKeeper's operations.
	Operations []Operation
	// Port is where servers listen for clients: guests find the addresses in Process.Servers.
	Port net.Port
	// Decode, if set, records the traffic of guests in the history.
	Decode guest.Decoder
	// Survives is the loss of synced data that the service promises to survive.
	Survives fault.Tolerance
	// GuestProbe replaces Probe by a guest. When the faults are over it is called until
	// it returns nil.
	GuestProbe func(p *guest.Process) error
	// ProbeCommand replaces GuestProbe by a program, which is run until it exits with 0.
	ProbeCommand *Command
	// Client boots client id, which carries out the operations, one after the other, and
	// records them. Client 0 is the probe that demands progress when all faults are over.
	// A client that was killed boots again, for a new life: what it has begun in an earlier
	// one it does not begin again (workloads.Agenda), and that stays pending in the record.
	Client func(w World, id int, ops []workloads.Op) sim.Boot
	// Probe returns the operations of the probe, which starts at an instant and has some
	// time: a service that works must have done at least one of them.
	Probe func(from clock.Instant, settle time.Duration) []workloads.Op
	// Checkers judge every scenario of the service, unless the scenario has a checker of the same name.
	Checkers []checkers.Checker
	// Watch, if set, returns what judges the facts of a run as they are reported.
	Watch func(w World) Watcher
	// CrossChecks, if set, returns the cross-checks of a plan.
	CrossChecks func(s *Scenario, p *Plan) CrossChecks
	// Raw says that its clients carry out the raw operations of plans, and no others.
	Raw bool
	// Bugs names what can be switched on in its servers.
	Bugs []string
	// Canary is one of them that shows in nearly every run. A campaign plants it in a few runs of its
	// own: if nobody notices it there, that nothing else was found says nothing.
	Canary string
	// Marks and ClientMarks are the rare branches of its servers and of its clients that a
	// campaign must reach. They are counted in the Marks of the World.
	Marks, ClientMarks []*invariant.Mark

	hooks serviceHooks // nil: it has none
	// alwaysReconfigures says that the built-in servers allow reconfiguration, whatever the modes of a plan are.
	alwaysReconfigures bool
	// hasAllModes says that they obey every mode.
	hasAllModes bool
}

// serviceHooks let a built-in service take part in a run.
type serviceHooks interface {
	// prepare is called before any server is added. It may add to what the service knows of the world.
	prepare(b *binding, a runner.Access, about *World) runner.Hooks
}

// observedHooks are the hooks of a service whose servers are real processes that stand in for built-in ones. A plan is the
// same for both. What the built-in servers report is derived from traffic, logs and disks.
type observedHooks interface {
	serviceHooks
	// admit says why the servers cannot run a plan.
	admit(p *Plan) error
	// adapt replaces or removes the checkers that lack their evidence.
	adapt(set *CheckerSet)
	// conclude revises an outcome before its verdict is settled.
	conclude(set *CheckerSet, log *history.Log, out *outcome.Outcome, run *judge.Run)
}

// observed returns the hooks if the service has such servers, or nil.
func (s *Service) observed() observedHooks {
	h, _ := s.hooks.(observedHooks)
	return h
}

// Operation is one kind of request that a plan may give to a client of a custom service.
type Operation struct {
	Name string
	// Validate, if set, says what is wrong with an operation's arguments, so that an edited plan is refused before it runs.
	Validate func(op workloads.Op) error
}

// Watcher judges facts one by one, at the event that produced them.
type Watcher interface {
	See(f *history.Fact)
	Check() outcome.Check
}

// World is what a service may know of the world that it is put into.
type World struct {
	Servers   []string // host names, of server i at i-1
	Observers int      // the last ones of them have no vote
	Spares    int      // the last ones before those are no members to begin with
	Session   time.Duration
	// SnapshotEvery is how many transactions lie between two snapshots; 0 is up to the service.
	SnapshotEvery int
	// CommitLog is how many committed transactions a leader keeps for learners; 0 is up to the service.
	CommitLog int
	// FirstCounter is with which counter the zxids of an epoch begin; 0 is 1.
	FirstCounter uint32
	// FirstSequence and FirstVersion are what the children and the versions of a new node are
	// counted up from.
	FirstSequence, FirstVersion int32
	// ContainerCheck lies between two looks for containers without children; 0 is up to the service.
	ContainerCheck time.Duration
	// SendChunk is how many bytes of history a learner is sent at a time; 0 is up to the service.
	SendChunk int
	// SendAhead is how many bytes a client is sent before it has to take them; 0 is up to the service.
	SendAhead int
	// MaxFrame is how many bytes a request may have; 0 is up to the service.
	MaxFrame int
	// MaxSessions has the longest session timeout that each server grants; nil is up to the service.
	MaxSessions []clock.Span
	// Guests says that some clients are guests. Servers then report each change of a node as history.NodeChanged.
	Guests bool
	Modes  Modes
	Bugs   []string
	Asked  map[string]bool // takes the names of the bugs whose switches a server comes to; nil: nobody wants to know
	Log    *history.Log
	Marks  *invariant.Marks

	initial *initialTree
	knobs   Knobs // for those that only the built-in servers have
	// sweepsByKnob makes the servers of raw clients obey ContainerCheck. Those of older scenarios ignore it, and stored plans rely on that.
	sweepsByKnob bool
	// hasCommands says that some clients are real processes. Their libraries expect more of the servers than Go's do: Curator
	// parses the addresses in /zookeeper/config.
	hasCommands  bool
	realTime     bool // they are plain processes
	hasTTLNodes  bool
	answersWords bool    // the servers answer the four-letter words
	audits       *audits // nil: the servers are not audited

	shortConf      bool          // see engine.Rules
	hasGuestModes  bool          // the servers obey the modes that do not need the built-in client
	longestSession time.Duration // see binding.longestSession
}

// Has reports whether a bug is switched on.
func (w World) Has(bug string) bool {
	if w.Asked != nil {
		w.Asked[bug] = true
	}
	return slices.Contains(w.Bugs, bug)
}

// Canary returns the bug that every campaign must find; it is empty if the service has none that shows at once.
func (s *Scenario) Canary() string { return s.service().Canary }

// marks are the rare branches that a campaign must reach. Guests have none, and the probe
// alone, which no fault selects, cannot be asked to reach those of a client.
func (b *binding) marks() []*invariant.Mark {
	s := b.scenario
	all := slices.Clone(s.service().Marks)
	if !b.kind.guestClients {
		all = append(all, s.service().ClientMarks...)
	}
	if s.Program != nil {
		all = append(all, programMarks()...)
	}
	return all
}

// service is the scenario's, or the one this project is about.
func (s *Scenario) service() *Service {
	switch {
	case s.Service == nil:
		return ownService
	case s.Service.Name == "":
		return s.Service.likeZooKeeper()
	}
	return s.Service
}

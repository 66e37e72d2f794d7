package supervisor

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
)

// Spec is what a scenario says about one server.
type Spec struct {
	Name, Role string
	DependsOn  []int

	Remote    bool // it has a port, a URL or a command as its check; all such checks share a host, so one runs at a time
	Container bool
	Health    bool // its container has a health check
	Thorough  bool // its check shows more than an open port
	// NeedsClient says that it depends on a client. Clients are stopped after the faults, so it need not be ready then.
	NeedsClient bool

	MayFinish bool // it may be a job
	OnFailure bool // the user has asked for a restart after an error
	Always    bool // and after an exit with 0
	StaysDown bool // its restart policy leaves it down after an exit with 0, even if it is no job
	// MaxRetries is how many exits with an error that policy handles, or 0 for all. As in Docker, no long run resets the count.
	MaxRetries int

	// Docker calls it unhealthy after HealthGrace plus the time that HealthRetries checks take. With no retries, it never does.
	HealthGrace   time.Duration
	HealthRetries int
}

func (s Spec) hasCheck() bool { return s.Remote || s.Container }

// State is where a server is in its life.
type State uint8

// The states. The last three are final.
const (
	Unstarted State = iota
	Running
	Down
	Finished // it was a job
	Quit     // it has exited, and its restart policy leaves it down
	Replaced // a deploy has started another server in its place
)

// Status is what others may know of a server.
type Status struct {
	State     State
	StartedAt clock.Instant // of its latest incarnation
	Ready     bool          // that incarnation has passed the check that was last asked for
	Watched   bool          // it is checked until it is ready
	Unhealthy bool          // during the first start, its health check has failed for longer than Docker allows
	GivenUp   bool          // its last exit found no restart left; the end of a fault may still start it
	Retries   int           // its excused exits during the first start
}

type server struct {
	Spec
	Status
	number       int
	incarnations int
	contacts     []contact
	provenAt     clock.Instant // when this incarnation first passed a thorough check, or 0
	actedOn      bool
	wasHealthy   bool // it has passed a health check of the first start
	restarts
	watch
	comeback
}

// Supervisor is the state machine.
type Supervisor struct {
	Policy  Policy
	servers []*server // by number, less one

	starting   bool // between StartBegan and StartEnded
	faultsOver bool
	joinedAt   clock.Instant // when a server last started for the first time
	recovering bool          // between Recover and Conclude
	acted      bool          // an operator's command has run
	order      order
	watchAt    clock.Instant // the next tick of the watches, or Never
	probe      probe

	now     clock.Instant
	effects []Effect
}

// New returns a supervisor whose servers have not started. A server beyond these has the zero Spec.
func New(p Policy, specs ...Spec) *Supervisor {
	s := &Supervisor{Policy: p, watchAt: clock.Never}
	for i, spec := range specs {
		s.server(i + 1).Spec = spec
	}
	return s
}

func (s *Supervisor) server(n int) *server {
	for len(s.servers) < n {
		s.servers = append(s.servers, &server{number: len(s.servers) + 1})
	}
	return s.servers[n-1]
}

// Step handles an event. Its effects must be executed in order, and may cause further steps meanwhile.
func (s *Supervisor) Step(now clock.Instant, e Event) []Effect {
	s.now, s.effects = now, nil
	if e.Server > 0 {
		s.stepServer(s.server(e.Server), e)
	} else {
		s.stepRun(e)
	}
	s.scheduleWatch()
	return s.effects
}

func (s *Supervisor) stepServer(v *server, e Event) {
	switch e.Kind {
	case Started:
		s.started(v)
	case Exited:
		s.exited(v, e.Exit)
	case Stopped:
		s.stopped(v, Down)
	case Reaped:
		s.scheduleRestart(v)
	case RestartDue:
		s.restart(v)
	case PowerReturned:
		s.hold(v)
	case Erased:
		v.restartPending = false
		s.stopped(v, Unstarted)
	case Connected, Refused, Unresolved:
		s.contacted(v, e)
	case ActedOn:
		s.acted, v.actedOn = true, true
	case AwaitHealth:
		s.beginWatch(v, s.now)
	case AwaitReady:
		s.awaitReady(v)
	case HandedOver:
		s.replace(v, e.Peer)
	}
}

// Add describes a server that a deploy is about to start.
func (s *Supervisor) Add(server int, spec Spec) { s.server(server).Spec = spec }

// replace makes the servers that depend on one depend on its successor.
func (s *Supervisor) replace(v *server, successor int) {
	v.State, v.Ready, v.Watched, v.GivenUp = Replaced, false, false, false
	s.endCheck(v)
	for _, other := range s.servers {
		if slices.Contains(other.DependsOn, v.number) {
			other.DependsOn = append(slices.Clip(other.DependsOn), successor)
		}
	}
}

func (s *Supervisor) stepRun(e Event) {
	switch e.Kind {
	case StartBegan:
		s.starting = true
	case StartEnded:
		s.starting = false
		s.endWatches()
	case ActedOn:
		s.acted = true
	case ForgetRestarts:
		s.forgetRestarts()
	case FaultsEnded:
		s.faultsOver = true
	case ResumeRestarts:
		s.resumeRestarts(e.Delay)
	case Recover:
		s.beginRecovery(e.Hit, e.Workers)
	case Conclude:
		s.conclude(e.Due)
	case ProbeBegan:
		s.probe = probe{running: true, pause: s.Policy.ProbePause}
		s.wake(Probe, s.now.Add(s.Policy.StayUp))
	case ProbeOverdue:
		s.probe.pause = s.Policy.RecoverPause.Most
	case Tick:
		s.tick(e.Task, e.Results)
	}
}

func (s *Supervisor) tick(t Task, results []Result) {
	switch t {
	case Order:
		s.tickOrder(results)
	case Watch:
		s.tickWatch(results)
	case Probe:
		s.tickProbe(results)
	}
}

func (s *Supervisor) started(v *server) {
	v.StartedAt, v.restartPending, v.provenAt = s.now, false, 0
	if v.ended() {
		return
	}
	v.State = Running
	v.incarnations++
	if v.incarnations == 1 {
		s.restartHealthLimits()
	}
	for i, c := range v.contacts {
		v.contacts[i] = contact{peer: c.peer, connectedAt: clock.Never}
	}
	s.watchIncarnation(v)
}

func (s *Supervisor) stopped(v *server, next State) {
	if !v.ended() {
		v.State, v.Ready, v.stale, v.failure = next, false, v.checking, v.Name+" is not running"
	}
}

func (v *server) ended() bool { return v.isDone() || v.State == Quit }

// isDone reports whether the server is meant to stay down.
func (v *server) isDone() bool { return v.State == Finished || v.State == Replaced }

// lost reports whether the server should run, and never will.
func (v *server) lost() bool { return v.State == Quit || v.GivenUp && v.State == Down }

func (s *Supervisor) emit(e Effect) { s.effects = append(s.effects, e) }

func (s *Supervisor) wake(t Task, at clock.Instant) { s.emit(Effect{Kind: Wake, Task: t, At: at}) }

func (s *Supervisor) some(is func(*server) bool) bool { return slices.ContainsFunc(s.servers, is) }

// Status describes a server.
func (s *Supervisor) Status(server int) Status { return s.server(server).Status }

// HasGivenUp reports whether any server has used up its restarts.
func (s *Supervisor) HasGivenUp() bool { return s.some(func(v *server) bool { return v.GivenUp }) }

// LeftDown returns a sentence about each server that its restart policy does not start again.
func (s *Supervisor) LeftDown() (reasons []string) {
	for _, v := range s.servers {
		if v.State == Quit {
			reasons = append(reasons, v.failure)
		}
	}
	return reasons
}

// Acted reports whether an operator's command has run.
func (s *Supervisor) Acted() bool { return s.acted }

// Patience returns how long it is worth waiting for a recovery that is overdue.
func (s *Supervisor) Patience() time.Duration {
	if s.hasDeadRole() {
		return s.Policy.Hopeless
	}
	return s.Policy.Overtime
}

// hasDeadRole reports whether all servers of some role are down for good.
func (s *Supervisor) hasDeadRole() bool {
	return s.some(func(v *server) bool {
		return !s.some(func(peer *server) bool { return peer.Role == v.Role && !peer.lost() && peer.State != Replaced })
	})
}

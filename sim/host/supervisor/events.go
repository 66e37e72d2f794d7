package supervisor

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
)

// Event is an input of a Supervisor. Servers are numbered from 1.
type Event struct {
	Kind   EventKind
	Server int

	Peer    int           // of Connected, Refused, Unresolved and HandedOver
	Exit    Exit          // of Exited
	Delay   time.Duration // of ResumeRestarts: the wait before a server's last restart
	Hit     []int         // of Recover: the servers under a lasting fault
	Workers []int         // of Recover: the containers that have no port
	Due     clock.Instant // of Conclude: when the servers had to be ready
	Task    Task          // of Tick
	Results []Result      // of Tick: the task's checks that have ended
}

// EventKind is the kind of an Event.
type EventKind uint8

// The events of one server, and then those of the run.
const (
	Started       EventKind = iota // an incarnation begins
	Exited                         // its real process has ended by itself; the effect Rule says what that means
	Stopped                        // the incarnation is over, after an exit or by a fault
	Reaped                         // follows Stopped after an exit: the server can be restarted
	RestartDue                     // the timer of ScheduleRestart fires
	PowerReturned                  // it stays down until Release
	Erased                         // it is as before its first start
	Connected                      // it has got a connection to Peer
	Refused                        // its attempt to connect to Peer has failed
	Unresolved                     // it has looked up Peer, which was stopped
	ActedOn                        // an operator's command is aimed at it, or with Server 0 at none
	AwaitHealth                    // it is to be checked anew, until it passes
	AwaitReady                     // the same with all its checks, after a graceful restart
	HandedOver                     // Peer has its place, and it is about to be stopped for good

	StartBegan     // the first start of the system begins
	StartEnded     // it is over
	ForgetRestarts // all servers get their restarts back
	FaultsEnded    // no fault begins any more
	ResumeRestarts // the servers that the faults have kept exiting get another chance
	Recover        // from now on the servers must become ready again
	Conclude       // the run waits for them no longer
	ProbeBegan     // the built-in probe begins its attempts
	ProbeOverdue   // its time is over, so it tries less often
	Tick           // the timer of Wake fires
)

// Task is a purpose for which servers are checked. Each has its own timer.
type Task uint8

// The tasks.
const (
	Order Task = iota // start servers after those that they depend on
	Watch             // check servers until they are ready
	Probe             // stand in for the probe of a file that has only containers
	Tasks             // their number
)

// Result is the end of a readiness check.
type Result struct {
	Server   int
	Failure  string // a sentence about the server; empty if it is ready
	TimedOut bool
}

// Effect is an output of a Supervisor.
type Effect struct {
	Kind   EffectKind
	Server int

	At      clock.Instant // of ScheduleRestart and Wake
	Task    Task          // of Wake, TickNow and the checks
	Limit   time.Duration // of a check; 0: none
	Failure string        // of EndAttempt; empty if it has succeeded
	Ruling  Ruling        // of Rule
	Fact    *history.Fact // of Record
}

// EffectKind is the kind of an Effect.
type EffectKind uint8

// The effects.
const (
	ScheduleRestart EffectKind = iota // send RestartDue at At
	Restart                           // start the server, if it has power and is not held
	Release                           // start a server that is held
	Rule                              // treat the exit as Ruling says
	Wake                              // send Tick at At
	TickNow                           // send Tick before any time passes
	CheckReady                        // begin the server's readiness check
	CheckHealth                       // begin only its container's health check
	EndCheck                          // close that check, and kill it if it still runs
	BeginAttempt                      // record the call of the built-in probe
	EndAttempt                        // record its return
	Record                            // add Fact to the history
)

package supervisor

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history/recorded"
)

// Exit describes the end of a real process.
type Exit struct {
	Code, Signal int
	Requested    bool     // it was told to stop
	DiskFailed   bool     // a fault has given it a disk error
	Listened     bool     // its container has had an open port
	Output       []string // its last lines

	Blank  []BlankFile // the files on its disk that Output names, and that have no content
	Faults []Fault     // all that have begun in the run

	// These are set only in a run whose faults aim at the clients of ZooKeeper.
	SessionLost  bool // the faults have just cost it a session, or kept it from getting one
	Disconnected bool // they have just broken one of its connections to ZooKeeper
}

func (x Exit) clean() bool { return x.Code == 0 && x.Signal == 0 }

// violent reports whether a signal has ended the program. A shell reports that of its child as 128 and the number.
func (x Exit) violent() bool {
	const ill, trap, abrt, bus, fpe, segv = 4, 5, 6, 7, 8, 11
	return x.Signal != 0 || slices.Contains([]int{ill, trap, abrt, bus, fpe, segv}, x.Code-128)
}

// deliberate reports whether the program can have chosen this exit: many abort or kill themselves to stop at once.
func (x Exit) deliberate() bool {
	const abrt, kill, term = 6, 9, 15
	chosen := []int{abrt, kill, term}
	return !x.violent() || slices.Contains(chosen, x.Signal) || slices.Contains(chosen, x.Code-128)
}

// Class is what an exit means.
type Class uint8

// The classes. A server is restarted after all but the last two.
const (
	Crash     Class = iota // it is recorded as a failure
	Return                 // with 0; a server must not keep doing so
	Expected               // it was told to stop, or has failed fast on a disk error
	TooEarly               // during the first start, where its restart policy stands in for an order
	BlankLock              // a crash has left its lock file blank, which an operator would remove
	Cycle                  // with 0, and its restart policy, a missing dependency or a lost session explains that
	JobDone                // it was a job
	GaveUp                 // its restart policy leaves it down: it has exited with 0, or after its last retry
)

// Ruling is the class of an exit, with its evidence.
type Ruling struct {
	Class    Class
	Away     *recorded.Absence // the dependency that it missed, if any
	ByPolicy bool              // of a Crash: a fault explains it, and the user has asked for a restart or it has lost its session
	Lock     string            // of BlankLock: the file to remove
}

// ClassifyClient classifies the exit of a process that no supervisor restarts.
func ClassifyClient(x Exit) Ruling { return new(Supervisor).classify(new(server), x) }

// classify is the one place that decides whether an exit is a crash.
func (s *Supervisor) classify(v *server, x Exit) Ruling {
	away, lock := s.absence(v, x.Faults), s.blankLock(x)
	mayBeJob := x.clean() && v.MayFinish && !x.Listened
	switch {
	case x.Requested:
		return Ruling{Class: Expected}
	case x.clean() && (x.SessionLost || x.Disconnected):
		return Ruling{Class: Cycle}
	case x.SessionLost && x.deliberate():
		return Ruling{Class: Crash, Away: &recorded.Absence{Server: 1, How: howSessionLost}, ByPolicy: true}
	case mayBeJob && (s.starting || s.Policy.Estimates || away == nil && !wasHit(v, x.Faults)):
		return Ruling{Class: JobDone}
	case mayBeJob:
		return Ruling{Class: GaveUp, Away: away}
	case x.DiskFailed:
		return Ruling{Class: Expected}
	case x.clean() && v.StaysDown && !s.acted: // an operator who shuts a server down also starts it
		return Ruling{Class: GaveUp, Away: away}
	case x.clean() && s.cycles(v, away):
		return Ruling{Class: Cycle, Away: away}
	case x.clean():
		return Ruling{Class: Return}
	case x.Signal != 0 || x.violent() && !s.Policy.Estimates:
		return Ruling{Class: Crash}
	case lock != "":
		return Ruling{Class: BlankLock, Lock: lock}
	case v.OnFailure && s.starting && len(x.Faults) == 0:
		return Ruling{Class: TooEarly}
	}
	// The final check may still run into a broken connection. But if the restart for that fails too, no fault explains it.
	if v.clearedAt > 0 && v.StartedAt > v.clearedAt {
		return Ruling{Class: Crash}
	}
	return Ruling{Class: Crash, Away: away, ByPolicy: v.OnFailure && (away != nil || s.lostTouch(v, x.Faults))}
}

// cycles reports whether an exit with 0 is part of how the server is meant to run.
func (s *Supervisor) cycles(v *server, away *recorded.Absence) bool {
	if away != nil {
		return v.Always || away.AtStart
	}
	return v.Always && !s.Policy.Estimates && s.now.Sub(v.StartedAt) > s.Policy.StayUp
}

func (s *Supervisor) exited(v *server, x Exit) {
	r, ran := s.classify(v, x), s.now.Sub(v.StartedAt)
	excused := r.ByPolicy || r.Away != nil && r.Away.AtStart
	if r.Class == Crash || r.Class == TooEarly {
		v.retried++
		// A crash that nothing excuses stays one, since that finding says more.
		if v.outOfRetries() && (excused || r.Class == TooEarly) {
			r = Ruling{Class: GaveUp, Away: r.Away}
		}
	}
	v.exitedAt = s.now
	v.free = excused || r.Class == Cycle || (r.Class == BlankLock || r.Class == TooEarly) && !s.Policy.Estimates
	switch {
	case r.Class == JobDone:
		s.stopped(v, Finished)
	case r.Class == GaveUp:
		s.leaveDown(v, x)
	case r.Class == Cycle && v.Always && ran > s.Policy.StayUp: // it has done a turn of its work
		v.loopSince, v.probation = 0, 0
	case excused || r.Class == TooEarly:
		v.probation = s.Policy.StayUp + min(ran, s.Policy.Probation)
	case r.Class == BlankLock && v.free:
		v.probation = s.Policy.StayUp
	}
	if r.Class == TooEarly {
		s.excuseRetry(v)
	}
	r.ByPolicy = r.ByPolicy && !s.Policy.Strict
	s.emit(Effect{Kind: Rule, Server: v.number, Ruling: r})
}

func (s *Supervisor) leaveDown(v *server, x Exit) {
	how := "with 0"
	if !x.clean() {
		how = fmt.Sprintf("with %d after retry %d of %[2]d", x.Code, v.MaxRetries)
	} else if len(x.Faults) > 0 {
		how += " after a fault"
	}
	s.stopped(v, Quit)
	v.failure = v.Name + " is not running: it has exited " + how + ", and its restart policy leaves it down"
	v.GivenUp = v.GivenUp || s.starting // the start need not wait any longer
}

func (s *Supervisor) excuseRetry(v *server) {
	v.Retries++
	if s.Policy.Estimates && v.Retries <= s.Policy.StartRetries {
		s.forgetRestarts()
	}
}

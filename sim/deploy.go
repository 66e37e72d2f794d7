package sim

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// This file decides when each step of a deploy begins, and on which process: see fault.Graceful. graceful.go carries out one step.

const (
	// triggerPatience is how long a step waits for its trigger. It then begins without it, so an idle process holds up no deploy.
	triggerPatience = 2 * time.Second
	// afterDeploy is how long the programs work after the last step, before the faults are over.
	afterDeploy = 2 * time.Second
)

// deploy is the progress of a plan's graceful restarts.
type deploy struct {
	steps      []*step // that have not begun, in order
	restarting []*step
	calmAt     clock.Instant // when the latest step was over, or 0
	current    map[int]int   // the instance that has the place of a process of the plan, if a surge has replaced it
}

// step is one graceful restart.
type step struct {
	index  int          // in the ledger
	clause fault.Clause // with the process that it has got by its Order, or the instance that has replaced it
	origin int          // the number that this process has in the plan
	state  stepState

	successor Successor // of a surge, once it has started

	target  target
	program Restartable
	refuses bool // its host refuses connections: see awaitExit

	factsBefore int // how many the history had when its process started again
}

type stepState int

const (
	queued stepState = iota
	overlapping
	awaitingTrigger
	triggered
	stopping
	starting
)

// Deploying reports whether the time for faults must go on for a graceful restart.
func (w *World) Deploying() bool {
	d := &w.deploy
	return len(d.steps)+len(d.restarting) > 0 || d.calmAt > 0 && w.Kernel.Now() < d.calmAt.Add(afterDeploy)
}

func (w *World) armDeploy(clauses []fault.Clause) {
	for i, c := range clauses {
		if c.Kind.IsGraceful() {
			w.deploy.steps = append(w.deploy.steps, &step{index: i, clause: c, origin: c.Who.Process()})
		}
	}
	if steps := w.deploy.steps; len(steps) > 0 {
		w.later(w.due(steps[0].clause), w.advanceDeploy)
	}
}

// advanceDeploy begins the steps whose turn has come. It may be called at any time.
func (w *World) advanceDeploy() {
	d, now := &w.deploy, w.Kernel.Now()
	for len(d.steps) > 0 && d.steps[0].state == queued {
		s := d.steps[0]
		due := w.due(s.clause)
		if s.clause.After > 0 {
			due = max(due, d.calmAt.Add(time.Duration(s.clause.After)))
		}
		switch {
		case s.clause.After > 0 && len(d.restarting) > 0:
			return
		case now < due:
			w.later(due, w.advanceDeploy)
			return
		}
		w.followOrder(s)
		switch {
		case slices.ContainsFunc(d.restarting, func(other *step) bool { return other.clause.Who == s.clause.Who }):
			return
		case s.clause.Surge && s.successor == nil:
			w.beginSurge(s)
		case s.clause.Waits():
			s.state, w.ledger[s.index].Seen = awaitingTrigger, 0
			w.later(now.Add(triggerPatience), func() { w.triggerStep(s.index) })
		default:
			w.beginStep()
		}
	}
}

// awaitedStep returns the step that waits for its trigger, or nil.
func (w *World) awaitedStep() *step {
	if steps := w.deploy.steps; len(steps) > 0 && steps[0].state == awaitingTrigger {
		return steps[0]
	}
	return nil
}

// concernsStep is concerns for a graceful restart.
func (w *World) concernsStep(c fault.Clause, it fault.End) bool {
	s := w.awaitedStep()
	return s != nil && w.ledger[s.index].Clause == c && processOf(it) == s.process()
}

func (w *World) triggerStep(index int) {
	s := w.awaitedStep()
	if s == nil || s.index != index {
		return
	}
	s.state = triggered
	w.later(w.Kernel.Now().Add(time.Duration(s.clause.Extra)), func() {
		w.beginStep()
		w.advanceDeploy()
	})
}

// beginStep takes the first step from the queue.
func (w *World) beginStep() {
	s := w.deploy.steps[0]
	w.deploy.steps = w.deploy.steps[1:]
	switch {
	case s.successor != nil: // even after the faults, a role must not keep both instances
		w.handOver(s)
	case w.listens(s.clause, w.Kernel.Now()):
		w.stopGracefully(s)
	}
}

// process returns the number that the step's process has in the history.
func (s *step) process() int { return s.clause.Who.Process() }

// followOrder exchanges the process of the next step with that of a later one, as its Order says.
func (w *World) followOrder(s *step) {
	order, steps := s.clause.Order, w.deploy.steps
	if order == "" {
		return
	}
	s.clause.Order = ""
	if end := slices.IndexFunc(steps, func(other *step) bool { return other.clause.Kind != s.clause.Kind }); end >= 0 {
		steps = steps[:end]
	}
	switch leader := w.leaderAmong(steps); {
	case leader != nil && order == fault.LeaderFirst:
		s.exchange(leader)
	case leader == s:
		s.exchange(steps[len(steps)-1])
	}
}

// exchange keeps Surge with its process, because that depends on the role.
func (s *step) exchange(other *step) {
	s.clause.Who, other.clause.Who = other.clause.Who, s.clause.Who
	s.clause.Surge, other.clause.Surge = other.clause.Surge, s.clause.Surge
	s.origin, other.origin = other.origin, s.origin
}

// leaderAmong returns the step whose process has last led or taken a lock, or nil.
func (w *World) leaderAmong(steps []*step) (leader *step) {
	var latest uint64
	note := func(process int, position uint64) {
		if i := slices.IndexFunc(steps, func(s *step) bool { return s.process() == process }); i >= 0 && position > latest {
			leader, latest = steps[i], position
		}
	}
	for i := range w.Log.Facts {
		switch f := &w.Log.Facts[i]; f.Kind {
		case history.Established:
			note(history.ServerAsClient(f.Server), f.Seq)
		case history.DeclaredLeader:
			note(f.Client, f.Seq)
		}
	}
	if leader != nil { // a leader counts for more than the holder of a lock
		return leader
	}
	for i := range w.Log.Ops {
		if op := &w.Log.Ops[i]; op.Kind == history.Acquire && op.Status == history.OK {
			note(op.Client, op.Return)
		}
	}
	return leader
}

package supervisor

import (
	"cmp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
)

const (
	db, app, other = 1, 2, 3
	settle         = 12 * time.Second
)

func sec(s float64) clock.Instant { return clock.Instant(s * float64(time.Second)) }

// world executes the effects of a supervisor on servers that are functions.
type world struct {
	Driver
	now    clock.Instant
	timers []timer
	faults []Fault
	checks [Tasks][]int // the servers whose checks run

	program func(server int)                // is called at each start; may be nil
	healthy func(server int) (healthy bool) // nil: all are

	starts   map[int][]clock.Instant
	facts    []history.Fact
	attempts []string
	parallel int // the most checks that ran at once
}

type timer struct {
	at clock.Instant
	do func()
}

// newWorld names the servers db, app and other, and starts none.
func newWorld(estimates bool, specs ...Spec) *world {
	for i, name := range []string{"db", "app", "other"}[:len(specs)] {
		specs[i].Name, specs[i].Role = name, cmp.Or(specs[i].Role, name)
	}
	w := &world{starts: map[int][]clock.Instant{}}
	w.Driver = Driver{New(NewPolicy(settle, estimates), specs...), func() clock.Instant { return w.now }, w.execute, w.execute}
	return w
}

// runningWorld returns a world whose servers have run for ten seconds.
func runningWorld(specs ...Spec) *world {
	w := newWorld(false, specs...)
	for n := range specs {
		w.start(n + 1)
	}
	w.runUntil(10)
	return w
}

func (w *world) notify(kind EventKind, server int) { w.Send(Event{Kind: kind, Server: server}) }

func (w *world) at(at clock.Instant, do func()) {
	w.timers = append(w.timers, timer{at, do})
	slices.SortStableFunc(w.timers, func(a, b timer) int { return cmp.Compare(a.at, b.at) })
}

func (w *world) runUntil(seconds float64) {
	for len(w.timers) > 0 && w.timers[0].at <= sec(seconds) {
		t := w.timers[0]
		w.now, w.timers = t.at, w.timers[1:]
		t.do()
	}
	w.now = sec(seconds)
}

func (w *world) execute(e Effect) {
	switch e.Kind {
	case ScheduleRestart:
		w.at(e.At, func() { w.notify(RestartDue, e.Server) })
	case Restart, Release:
		w.start(e.Server)
	case Wake:
		w.at(e.At, func() { w.finishChecks(e.Task) })
	case TickNow:
		w.finishChecks(e.Task)
	case CheckReady, CheckHealth:
		w.checks[e.Task] = append(w.checks[e.Task], e.Server)
		w.parallel = max(w.parallel, len(w.checks[e.Task]))
	case EndCheck:
		w.checks[e.Task] = slices.DeleteFunc(w.checks[e.Task], func(n int) bool { return n == e.Server })
	case EndAttempt:
		w.attempts = append(w.attempts, e.Failure)
	case Record:
		w.facts = append(w.facts, *e.Fact)
	}
}

func (w *world) finishChecks(t Task) {
	tick := Event{Kind: Tick, Task: t}
	for _, n := range w.checks[t] {
		r := Result{Server: n}
		if w.healthy != nil && !w.healthy(n) {
			r.Failure = "unhealthy"
		}
		tick.Results = append(tick.Results, r)
	}
	w.checks[t] = nil
	w.Send(tick)
}

func (w *world) start(n int) {
	w.starts[n] = append(w.starts[n], w.now)
	w.notify(Started, n)
	if w.program != nil {
		w.program(n)
	}
}

func (w *world) kill(n int) {
	w.faults = append(w.faults, Fault{From: w.now, Until: w.now, Servers: []int{n}, Stops: true})
	w.notify(Stopped, n)
}

func (w *world) reboot(n int) {
	w.kill(n)
	w.start(n)
}

func (w *world) isolate(n int) {
	w.faults = append(w.faults, Fault{From: w.now, Until: clock.Never, Servers: []int{n}, Separates: true})
}

// dial is an attempt of app to reach db.
func (w *world) dial(result EventKind) { w.Send(Event{Kind: result, Server: app, Peer: db}) }

func (w *world) exit(n int, x Exit) Ruling {
	x.Faults = w.faults
	r := w.Send(Event{Kind: Exited, Server: n, Exit: x})
	if r.Class != JobDone && r.Class != GaveUp {
		w.notify(Stopped, n)
		w.notify(Reaped, n)
	}
	return r
}

func (w *world) heal(lasting ...int) {
	w.notify(FaultsEnded, 0)
	w.Send(Event{Kind: ResumeRestarts, Delay: w.Policy.Dependencies})
	w.Send(Event{Kind: Recover, Hit: lasting})
}

// complaints waits as a run does, and returns what is recorded against the servers.
func (w *world) complaints() (all []string) {
	due := w.now.Add(settle)
	for w.Waits(w.now, due) {
		w.runUntil(w.now.Sub(0).Seconds() + 0.1)
	}
	w.Send(Event{Kind: Conclude, Due: due})
	for _, f := range w.facts {
		if f.Kind != factkind.ReadyAgain {
			all = append(all, w.server(f.Server).Name+": "+cmp.Or(f.Guest.Error, "late"))
		}
	}
	return all
}

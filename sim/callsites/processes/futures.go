package processes

import (
	"cmp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/hotspot"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/remote"
)

const futureTask = "java.util.concurrent.FutureTask"

// Futures follows the exceptions of a JVM's executors. Unlike a Process it works in every run, so it reads little, and nothing
// that it returns depends on the project's source. The zero value is ready for use.
type Futures struct {
	// Problem is the first reason why exceptions have gone unseen, or nil.
	Problem error

	jvm
	class          uint64
	failures       int // of reading the JVM
	isProbed       bool
	reads, cancels int
	// withheld has the exceptions that a thread's current call of invokeAny has taken. That call drops them if a task succeeds.
	// Otherwise it throws one of them. Either way it ends by canceling all its tasks.
	withheld map[int][]FutureError
}

// FutureError is an exception of a future, and what has just happened to it.
type FutureError struct {
	Text  string
	Stack []history.Site
	Part  recorded.ProgramPart
	Event FutureEvent
}

// FutureEvent is what happens to the exception of a future.
type FutureEvent uint8

// The events, in their order.
const (
	Stored  FutureEvent = iota // it has ended the task
	Taken                      // some code has asked the future for its result
	Dropped                    // that code keeps it from the user's
)

func (e FutureError) as(event FutureEvent) FutureError {
	e.Event = event
	return e
}

// interpretedCalls is a number of calls before which no JVM of a run compiles a method of FutureTask. Compiled code has no probe.
const interpretedCalls = 2000

// IsSettled reports whether Probe has succeeded, or has given up.
func (f *Futures) IsSettled() bool { return f.isProbed || f.failures == maxAttempts }

// SeesReads is false once the JVM may compile the method that reads a future.
func (f *Futures) SeesReads() bool { return f.reads < interpretedCalls }

// Probe adds the probes if the JVM has initialized their class.
func (f *Futures) Probe(t Thread, stubs *hotspot.Stubs) {
	err := f.visit(t, func() {
		for _, class := range f.vm.NewClasses() {
			if f.class == 0 && f.vm.ClassName(class) == futureTask {
				f.class = class
			}
		}
		f.isProbed = f.class != 0 && f.vm.Probe(f.class, probes["FutureTask"], stubs)
	})
	if err != nil {
		f.failures++
		if f.class != 0 || f.failures == maxAttempts { // until it has classes, the JVM may still be starting
			f.Problem = err
		}
	}
}

// Probed takes the call of any probe. It returns only exceptions that have passed through the user's code.
func (f *Futures) Probed(t Thread, pushed uint64) (all []FutureError) {
	if !f.isProbed {
		return nil
	}
	f.watch(t, func() {
		entered := f.vm.ProbedFrame(pushed)
		if !strings.HasPrefix(entered.Function, futureTask+".") {
			return
		}
		switch methodOf(entered) {
		case "setException":
			all = f.stored(entered)
		case "cancel":
			f.cancels++
			delete(f.withheld, t.ID)
		default:
			all = f.taken(t, entered)
		}
	})
	all = slices.DeleteFunc(all, func(e FutureError) bool { return !slices.ContainsFunc(e.Stack, frames.IsUsers) })
	if len(all) == 1 && all[0].Event == Taken {
		all = append(all, f.followReader(t, pushed, all[0])...)
	}
	return all
}

func (f *Futures) watch(t Thread, read func()) { f.Problem = cmp.Or(f.Problem, f.visit(t, read)) }

// These are among the states of a task. One that was canceled has none of them.
const taskRuns, taskHasResult, taskHasFailed = 0, 2, 3

func (f *Futures) stored(entered remote.Frame) []FutureError {
	if f.vm.Int(f.vm.Argument(entered, 0), "state") != taskRuns {
		return nil
	}
	return []FutureError{f.describe(f.vm.Argument(entered, 1))}
}

func (f *Futures) taken(t Thread, entered remote.Frame) []FutureError {
	f.reads++
	switch task := f.vm.Argument(entered, 0); f.vm.Int(task, "state") {
	case taskHasFailed:
		return []FutureError{f.describe(f.vm.Object(task, "outcome")).as(Taken)}
	case taskHasResult:
		dropped := f.withheld[t.ID]
		delete(f.withheld, t.ID)
		return dropped
	}
	return nil
}

// followReader returns the exception if the code that has just taken it drops it. A stack that cannot be read proves no drop.
func (f *Futures) followReader(t Thread, pushed uint64, e FutureError) []FutureError {
	var stack []history.Site
	f.watch(t, func() { stack = sitesOf(f.vm.ProbedStack(pushed)) })
	switch reader := readerOf(stack); {
	case reader == dropsIt:
		return []FutureError{e.as(Dropped)}
	case reader == withholdsIt && f.cancels < interpretedCalls:
		if f.withheld == nil {
			f.withheld = map[int][]FutureError{}
		}
		f.withheld[t.ID] = append(f.withheld[t.ID], e.as(Dropped))
	}
	return nil
}

func (f *Futures) describe(exception uint64) FutureError {
	t := f.vm.Throwable(exception)
	message, _, _ := strings.Cut(strings.TrimSpace(t.Message), "\n")
	e := FutureError{Text: strings.TrimSuffix(t.Class+": "+message, ": "), Stack: sitesOf(t.Stack), Part: recorded.FutureTask}
	if slices.ContainsFunc(e.Stack, func(s history.Site) bool { return s.Function == futureTask+".runAndReset" }) {
		e.Part = recorded.PeriodicTask
	}
	return e
}

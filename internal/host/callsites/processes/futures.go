package processes

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/histories/frames"
	"github.com/zoobreak/zoobreak/internal/histories/recorded"
	"github.com/zoobreak/zoobreak/internal/host/callsites/hotspot"
	"github.com/zoobreak/zoobreak/internal/host/callsites/remote"
)

const futureTask = "java.util.concurrent.FutureTask"

// Futures follows the exceptions of a JVM's executors. Unlike a Process it works in every run, so it reads little, and nothing
// that it returns depends on the project's source. The zero value is ready for use.
type Futures struct {
	memory   remote.Memory
	vm       *hotspot.VM
	class    uint64
	failures int // of reading the JVM
	isProbed bool
	reads    int
}

// FutureError is an exception that enters a future, or that the program reads from one.
type FutureError struct {
	Text   string
	Stack  []history.Site
	Part   recorded.ProgramPart
	IsRead bool
}

// IsSettled reports whether Probe has succeeded, or has given up.
func (f *Futures) IsSettled() bool { return f.isProbed || f.failures == maxAttempts }

// SeesReads is false once the JVM may compile the method that reads a future, which then has no probe.
func (f *Futures) SeesReads() bool {
	const interpretedCalls = 2000
	return f.reads < interpretedCalls
}

// Probe adds the probes if the JVM has initialized their class.
func (f *Futures) Probe(t Thread, stubs *hotspot.Stubs) {
	f.memory.SmallBlocks = true // each restored run replays the search through all classes
	err := f.memory.Visit(t.Memory, func() {
		if f.vm == nil {
			f.vm = hotspot.Attach(&f.memory, string(t.Maps()))
		}
		if f.vm == nil {
			remote.Fail("its JVM is not HotSpot")
		}
		for _, class := range f.vm.NewClasses() {
			if f.class == 0 && f.vm.ClassName(class) == futureTask {
				f.class = class
			}
		}
		f.isProbed = f.class != 0 && f.vm.Probe(f.class, probes["FutureTask"], stubs)
	})
	if err != nil {
		f.failures++
	}
}

// Probed takes the call of any probe. It returns only exceptions that have passed through the user's code.
func (f *Futures) Probed(t Thread, pushed uint64) (e FutureError, found bool) {
	if !f.isProbed {
		return e, false
	}
	err := f.memory.Visit(t.Memory, func() {
		entered := f.vm.ProbedFrame(pushed)
		if !strings.HasPrefix(entered.Function, futureTask+".") {
			return
		}
		const running, failed = 0, 3 // among the states of a task; one that was canceled has neither
		task, isRead := f.vm.Argument(entered, 0), methodOf(entered) != "setException"
		switch state := f.vm.Int(task, "state"); {
		case isRead && state == failed:
			e = f.describe(f.vm.Object(task, "outcome"))
		case !isRead && state == running:
			e = f.describe(f.vm.Argument(entered, 1))
		}
		if isRead {
			e.IsRead = true
			f.reads++
		}
	})
	return e, err == nil && slices.ContainsFunc(e.Stack, frames.IsUsers)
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

//go:build linux && (amd64 || arm64)

package trap

import (
	"fmt"
	"slices"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/sim/callsites/processes"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/hotspot"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/points"
)

// lateness is the state of a thread for the fault slowthread.
type lateness struct {
	hasRun   bool
	hasSlept bool // its current call has blocked
	isServed bool // that call has had its delay
	wakeUps  int
	until    int64 // the end of its latest delay, on the monotonic clock
}

// maxWakeUps is how many wake-ups of a thread are points. Naming one reads its stack.
const maxWakeUps = 1024

// switchInterval is a little more than a thread of Python waits before it asks for the interpreter lock.
const switchInterval = int64(6 * time.Millisecond)

// finder returns nil unless the thread can be delayed now.
func (t *thread) finder() *points.Finder {
	h, p := t.host, t.process
	if !h.guest.config.Delays.Counts(h.guest.kernel.Now()) || h.guest.step != nil || h.booting || t.signaled || t.Parked() {
		return nil
	}
	isSibling := func(o *thread) bool { return o != t && o.process == p }
	if p.points == nil && slices.ContainsFunc(h.threads, isSibling) && !h.health.includes(p) {
		p.points = points.New(p.executable, t.stopped(), p.scope())
		if p.points.UnreadPython.Name != "" {
			h.guest.unreadPythons = append(h.guest.unreadPythons, p.points)
		}
	}
	return p.points
}

func (p *process) scope() points.Scope {
	rules := p.host.rules
	s := points.Scope{ByNames: rules.NarrowDelays, NewPythonsUnread: rules.NewPythonsUnread, Packages: p.host.guest.config.Delays.Packages}
	if p.jvm != nil && !s.ByNames {
		s.Directories, s.HasClass = p.jvm.ClassDirectories(), program.HasClass
	}
	return s
}

// wakesLate is called before a call returns, and reports whether the thread waits instead.
func (t *thread) wakesLate(r result) bool {
	before := t.late
	t.late.hasRun, t.late.hasSlept, t.late.isServed = true, false, false
	f := t.finder()
	if f == nil || before.isServed {
		return false
	}
	if before.until > t.host.mono { // see holdsInterpreter
		return before.hasSlept && t.holdBack(before.until, r)
	}
	action, isPoint := t.wakeUp(before, r)
	if !isPoint || t.late.wakeUps == maxWakeUps || t.Number == syscall.SYS_FUTEX && f.IsInternal(t.Args[0]) {
		return false
	}
	t.late.wakeUps++
	p := f.AtWakeUp(t.stopped(), t.shownName(), action)
	f.Hook(t.stopped(), t.MapCode, t.host.guest.config.Delays.Matters)
	if isLate, _ := t.visit(p, nil); !isLate {
		return false
	}
	if t.holdsInterpreter(action) {
		return t.holdBack(min(t.late.until, t.host.mono+switchInterval), r)
	}
	return t.holdBack(t.late.until, r)
}

// wakeUp says whether the thread has been woken in its call, or may have woken another.
func (t *thread) wakeUp(l lateness, r result) (_ recorded.Action, isPoint bool) {
	if l.hasSlept || !l.hasRun {
		return recorded.Woken, true
	}
	// Python has no points in its code, and a line of its log is often where a thread gives up the interpreter lock.
	logs := t.Number == syscall.SYS_WRITE && t.process.points.IsPython()
	return recorded.Waking, r > 0 && (logs || t.mayWake())
}

// holdsInterpreter reports whether a delay would stop all threads of a Python. The thread then waits only until another has
// asked for the interpreter lock, and serves the rest when it has handed that over.
func (t *thread) holdsInterpreter(action recorded.Action) bool {
	return t.process.points.IsPython() && action == recorded.Waking && (t.Number == syscall.SYS_FUTEX || t.Number == syscall.SYS_CLONE)
}

// holdBack returns true. To the program the thread is computing, so no signal interrupts that.
func (t *thread) holdBack(until int64, r result) bool {
	t.wait, t.late.isServed = wait{deadline: until, late: r}, true
	return true
}

func (t *thread) isInHook() bool {
	return t.process.points != nil && t.Number == syscall.SYS_FUTEX && t.Args[1] == hotspot.HookOperation
}

// passHook reports whether the thread has gone on to its next call.
func (t *thread) passHook() bool {
	stop := hotspot.StopOf(t.Args)
	isLate, more := t.visit(t.process.points.AtHook(t.stopped(), stop), &stop)
	switch {
	case isLate:
		t.holdBack(t.late.until, 0)
		return false
	case more:
		return t.host.survived(t, t.Return(0))
	}
	return t.host.survived(t, t.Return(hotspot.Silence))
}

// visit counts a visit of a point, and begins its delay if it has one. More says that later visits matter.
func (t *thread) visit(p points.Point, stop *hotspot.Stop) (isLate, more bool) {
	g, f := t.host.guest, t.process.points
	if g.pointsProblem.Name == "" && f.Problem != nil {
		g.pointsProblem = processes.UnreadJVM(t.stopped(), f.Problem)
	}
	if p.Weight == 0 {
		return false, false
	}
	describe := func() recorded.Thread { return f.Describe(t.stopped(), t.shownName(), p, stop) }
	d, more := g.config.Delays.Reach(p.Point, g.kernel.Now())
	if d.For == 0 {
		g.config.Delays.Passes(p.Point, g.kernel.Now(), describe)
		return false, more
	}
	g.config.Delays.Begin(d, describe(), g.kernel.Now())
	t.late.until = t.host.mono + int64(d.For)
	return true, more
}

// shownName numbers the threads that have only the name of their process.
func (t *thread) shownName() string {
	switch p := t.process; {
	case t.id == p.id:
		return "main"
	case t.name == "" || t.name == p.command:
		return fmt.Sprint("#", t.id-p.id)
	}
	return t.name
}

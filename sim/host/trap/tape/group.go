//go:build linux && (amd64 || arm64)

package tape

import (
	"slices"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child"
)

// Group is a child.Group. It and its processes and threads have no real counterpart while a tape is played.
type Group struct {
	Clock *child.Clock

	session *Session
	real    *child.Group
	number  uint64
	threads []*Thread // that have not exited; only while there is a tape
	mayGoOn func() bool
}

// Process is a child.Process.
type Process struct {
	group  *Group
	real   *child.Process
	number uint64 // that of its first thread
}

// Start is child.Start. The policy is not on the tape: the runs of one Key have the same.
func (s *Session) Start(c child.Command, policy child.Policy) (*Thread, error) {
	g := &Group{session: s}
	t := g.newThread(nil)
	t.DependOn(c.Dir, c.Path)
	if s.ask("start", sumOf(s, c.Path), s.sumOfBytes(c.Content), s.sumOfStrings(c.Args), s.sumOfStrings(c.Env), sumOf(s, c.Dir), uint64(c.NameRoom)) {
		real, err := child.Start(c, policy)
		if err != nil {
			if s.is(recording) { // the tape has no entry for a start that fails
				s.refuse(err.Error())
			}
			return nil, err
		}
		t.real, t.Process.real, g.real, g.Clock = real, real.Process, real.Process.Group(), real.Process.Group().Clock
	} else if g.Clock = new(child.Clock); s.is(playing) && s.snapshot.templates[len(s.groups)] != nil {
		g.Clock = s.snapshot.templates[len(s.groups)].Clock()
		*g.Clock = child.Clock{}
	}
	if s.taping() {
		g.number, s.groups = uint64(len(s.groups)), append(s.groups, g)
	}
	t.stopped(nil) // if the session has failed, the next call says so
	return t, nil
}

// newThread returns a thread of a process, or if that is nil, of a new one.
func (g *Group) newThread(p *Process) *Thread {
	t := &Thread{Process: p, session: g.session}
	if s := g.session; s.taping() {
		s.threads++
		t.number, g.threads = s.threads, append(g.threads, t)
	}
	if p == nil {
		t.Process = &Process{group: g, number: t.number}
	}
	return t
}

func (g *Group) forget(ended func(*Thread) bool) { g.threads = slices.DeleteFunc(g.threads, ended) }

// sumOfClock covers all that the programs can read in the clock page.
func (g *Group) sumOfClock() uint64 {
	c := g.Clock
	return sumOf(g.session, [2][child.Clocks]int64{c.Offsets, {c.Now, c.Limit, c.Step, c.Jitter, int64(c.Random)}})
}

// Watch sets child.Group.MayGoOn.
func (g *Group) Watch(mayGoOn func() bool) {
	if g.mayGoOn = mayGoOn; g.real != nil {
		g.real.MayGoOn = mayGoOn
	}
}

// Patience is that of a group that has real processes.
func (g *Group) Patience() time.Duration { return g.real.Patience }

// SetPatience sets child.Group.Patience. It is not on the tape, so the group must not be restored from a snapshot.
func (g *Group) SetPatience(d time.Duration) {
	if g.real != nil {
		g.real.Patience = d
	}
}

// Unsimulated is not on the tape, because only a run without a session reports it.
func (g *Group) Unsimulated() []child.Instruction {
	if g.real == nil {
		return nil
	}
	return g.real.Unsimulated()
}

// Close kills the processes, but not their templates.
func (g *Group) Close() {
	if s := g.session; s.isBoot() && !s.is(failed) { // a boot that is cut short has not differed
		s.mode = live
	}
	if g.session.ask("close", g.number); g.real != nil {
		g.real.Close()
	}
	g.real, g.threads = nil, nil
}

// Group returns the group that the process belongs to.
func (p *Process) Group() *Group { return p.group }

// Kill is child.Process.Kill.
func (p *Process) Kill() {
	if p.group.session.ask("kill", p.number) && p.real != nil {
		p.real.Kill()
	}
	p.group.forget(func(t *Thread) bool { return t.Process == p })
}

// FatalSignal is child.Process.FatalSignal.
func (p *Process) FatalSignal() (signal syscall.Signal) {
	if p.group.session.ask("fatal signal", p.number) {
		signal = p.real.FatalSignal()
	}
	keep(p.group.session, &signal)
	return signal
}

// Memory is not on the tape, because it is sampled in real time. A recording has stayed within the limits.
func (p *Process) Memory(exact bool) int64 {
	if p.real == nil {
		return 0
	}
	return p.real.Memory(exact)
}

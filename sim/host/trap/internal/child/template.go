//go:build linux && (amd64 || arm64)

package child

import (
	"cmp"
	"errors"
	"slices"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/trap/affinity"
)

// Template is a group whose processes never run again. Each has one thread left, which waits in the agent and forks a copy
// on request. Copies are in the same process group, so the lifeline covers them. They also share the listener, the clock
// page and shared memory with the template, so one copy exists at a time.
//
// The content of memory files is not the template's: whoever has installed them must reset it before Copy.
type Template struct {
	group     *Group
	threads   int
	processes []*frozenProcess
	shared    []*sharedContent
	private   []Mapping
	memory    int64
}

type frozenProcess struct {
	threads []*Thread
	places  []int // of each thread in the argument of Freeze
	regions []region

	states  []threadState
	pending []SignalInfo // of the process
	parent  *held
	kept    int // the index of that thread
}

// NewTemplate prepares to freeze a group, given all its threads that have not exited. It changes nothing, so after an
// error the group can go on.
func NewTemplate(g *Group, threads []*Thread) (*Template, error) {
	m, byProcess := &Template{group: g, threads: len(threads)}, map[*Process]*frozenProcess{}
	if !g.policy.Siblings {
		return nil, errors.New("the processes are each other's real children")
	}
	for i, t := range threads {
		switch {
		case t.inVfork:
			return nil, errors.New("a thread is in vfork")
		case t.Signals().due() != 0 || len(t.corrections) > 0:
			return nil, errors.New("a signal is about to be delivered")
		}
		p := byProcess[t.Process]
		if p == nil {
			regions, err := t.unforkedRegions()
			for _, r := range regions {
				err = cmp.Or(err, r.checkShared())
			}
			if err != nil {
				return nil, err
			}
			p = &frozenProcess{regions: regions}
			m.private = append(m.private, slices.DeleteFunc(t.MemoryFiles(), func(m Mapping) bool { return m.Shared })...)
			byProcess[t.Process], m.processes, m.memory = p, append(m.processes, p), m.memory+t.Process.Memory(true)
		}
		p.threads, p.places = append(p.threads, t), append(p.places, i)
	}
	return m, nil
}

// Memory returns the bytes that the template keeps in use.
func (m *Template) Memory() int64 { return m.memory }

// PrivateFiles returns the private mappings of memory files.
func (m *Template) PrivateFiles() []Mapping { return m.private }

// Clock returns the clock page of all copies. Copy leaves it as it is.
func (m *Template) Clock() *Clock { return m.group.Clock }

// Freeze takes the group over. Even if that fails, its threads cannot be used any more.
func (m *Template) Freeze() error {
	m.group.MayGoOn = nil
	for _, p := range m.processes {
		if err := p.freeze(); err != nil {
			return err
		}
		for _, r := range p.regions {
			if !r.anonymous || slices.ContainsFunc(m.shared, func(c *sharedContent) bool { return c.sameMemory(r) }) {
				continue
			}
			c := &sharedContent{region: r, through: p.parent}
			size, err := c.save()
			if err != nil {
				return err
			}
			m.shared, m.memory = append(m.shared, c), m.memory+size
		}
	}
	return nil
}

// freeze ends all threads but one, because each stopped thread slows down every trap of the group.
func (p *frozenProcess) freeze() error {
	p.kept = max(0, slices.IndexFunc(p.threads, func(t *Thread) bool { return t.tid == t.Process.pid }))
	for i, t := range p.threads {
		state, h := t.save()
		if p.states = append(p.states, state); i == p.kept {
			p.parent, p.pending = h, h.takePending("ShdPnd")
			h.advise(p.regions, false)
		} else {
			h.exit()
		}
		if h.err != nil {
			return h.err
		}
	}
	return nil
}

// Copy returns a group that is what the frozen one was, and its threads in the same order.
func (m *Template) Copy() (*Group, []*Thread, error) {
	o := m.group
	g := &Group{Clock: o.Clock, Patience: o.Patience, policy: o.policy, listener: o.listener, lifeline: o.lifeline, page: o.page, isCopy: true}
	g.unsimulated = slices.Clone(o.unsimulated)
	threads := make([]*Thread, m.threads)
	var err error
	for _, c := range m.shared {
		err = cmp.Or(err, c.reset())
	}
	for i := 0; i < len(m.processes) && err == nil; i++ {
		err = m.processes[i].copy(g, threads)
	}
	if err != nil {
		g.Close()
		return nil, nil, err
	}
	g.signals++ // some may have been queued
	return g, threads, nil
}

// copy forks the process into a group, and stores its threads at their places. If the main thread had exited, that of the
// copy stays in the agent.
func (p *frozenProcess) copy(g *Group, threads []*Thread) error {
	const thread = syscall.CLONE_VM | syscall.CLONE_FS | syscall.CLONE_FILES | syscall.CLONE_SIGHAND | syscall.CLONE_THREAD | syscall.CLONE_CHILD_CLEARTID
	affinity.Share(p.parent.tid)
	main := p.parent.spawn(syscall.CLONE_PARENT|uint64(syscall.SIGCHLD), &p.states[p.kept], g)
	main.advise(p.regions, true)
	all := make([]*held, len(p.states))
	for i := range p.states {
		if all[i] = main; !p.states[i].main {
			all[i] = main.spawn(thread, &p.states[i], g)
		}
	}
	for i, h := range all {
		p.states[i].prepare(h, &p.states[p.kept])
	}
	for _, info := range p.pending { // all threads block these by now
		tell(all[0], info, syscall.SYS_RT_SIGQUEUEINFO, uint64(all[0].tid), uint64(info.Signal), agentBuffer)
	}
	err := main.err
	for i := 0; i < len(all) && err == nil; i++ {
		threads[p.places[i]], err = all[i].Thread, p.states[i].release(all[i])
	}
	return err
}

// closeCopy kills the processes one by one, because their process group has the template's too.
func (g *Group) closeCopy() {
	for len(g.processes) > 0 {
		g.processes[0].Kill()
	}
	*g = Group{listener: -1, lifeline: -1, unsimulated: g.unsimulated}
}

// Close kills the template's processes. No copy may be left.
func (m *Template) Close() { m.group.Close() }

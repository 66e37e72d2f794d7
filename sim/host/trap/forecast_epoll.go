//go:build linux && (amd64 || arm64)

package trap

import (
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child"
)

// epollModel is the descriptor on which a thread has last called epoll_wait. An event loop changes its entries, and kazoo
// makes a new instance for each wait. So each entry that the instance has or may get is a watch, with a bit that says whether it is there.
type epollModel struct {
	fd      int
	changes []epollChange
	// unset has the bits after which an edge-triggered entry may be raised.
	unset uint64
}

// epollChange is a habit of epoll_ctl.
type epollChange struct {
	*habit
	target *description
	event  syscall.EpollEvent
	entry  uint64 // the bit of the entry that it makes
	has    uint64 // the bit that says that the target has any entry
	old    uint64 // the bit of the entry that the target has now, unless that is the entry of a habit
}

func (c *epollChange) fd() int { return int(int32(c.Args[2])) }

// maxForeseenInterests bounds the time for a forecast.
const maxForeseenInterests = 64

func (x *forecaster) addEpoll() {
	habits := x.thread.habits.all
	var wait *recentHabit
	for i := range habits {
		if h := &habits[i]; h.kind == waitingOnEpoll && (wait == nil || h.lastUse > wait.lastUse) {
			wait = h
		}
	}
	if wait == nil {
		return
	}
	m, firstBit := &x.epoll, x.nextBit
	m.fd, m.changes, m.unset, x.watches = int(int32(wait.Args[0])), m.changes[:0], 0, x.watches[:0]
	isOurs := func(h *habit) bool { return h.Args[0] == wait.Args[0] }
	for i := range habits {
		if h := &habits[i].habit; h.kind == changingEpoll && isOurs(h) {
			x.watchChange(h)
		}
	}
	if d := x.descriptionOf(&wait.habit); d != nil && !x.watchInterests(d) {
		return
	}
	for i := range m.changes {
		x.addChange(&m.changes[i])
	}
	for i := range habits {
		switch h := &habits[i].habit; {
		case h.kind == creatingEpoll && x.thread.process.isNextOnceClosed(m.fd):
			x.add(h, &child.Answer{Mask: epollIsOpen, Set: epollIsOpen, Result: int64(m.fd)})
		case h.kind == closingEpoll && isOurs(h):
			x.add(h, &child.Answer{Mask: epollIsOpen, Want: epollIsOpen, Clear: epollIsOpen | epollIsOld | (x.nextBit - firstBit)})
		}
	}
	for i := range habits {
		if h := &habits[i].habit; h.kind == waitingOnEpoll && isOurs(h) {
			x.addEpollWait(h)
		}
	}
}

// isNextOnceClosed reports whether a new file would get a descriptor if that were free.
func (p *process) isNextOnceClosed(fd int) bool {
	for lower := p.usedBelow; lower < fd; lower++ {
		if p.descriptors[lower].description == nil {
			return false
		}
	}
	return fd < p.descriptorLimit() && (fd < firstUnused || !p.host.rules.RealDescriptorRange)
}

func (x *forecaster) watchChange(h *habit) {
	c := epollChange{habit: h}
	c.target = x.thread.process.descriptors[c.fd()].description
	if c.target == nil || !isForeseeable(c.target.file) {
		return
	}
	for _, other := range x.epoll.changes {
		if other.fd() == c.fd() {
			c.has = other.has
		}
	}
	if c.has == 0 {
		c.has = x.newBit(false)
	}
	if h.Args[1] != syscall.EPOLL_CTL_DEL {
		var event [1]syscall.EpollEvent
		copy(child.Bytes(event[:]), child.Bytes(h.input[:]))
		c.event = event[0]
		c.entry = x.newBit(false)
		x.watchEntry(c.target, c.event, c.entry)
	}
	x.epoll.changes = append(x.epoll.changes, c)
}

func (x *forecaster) watchEntry(d *description, event syscall.EpollEvent, present uint64) {
	events, _ := d.ready()
	x.addWatch(d.file, watch{wanted: event.Events | alwaysReported, events: events, present: present, data: [2]int32{event.Fd, event.Pad}})
}

// watchInterests adds the entries that the instance has now, and reports whether all can be forecast.
func (x *forecaster) watchInterests(d *description) bool {
	e, isEpoll := d.file.(*epoll)
	if !isEpoll || len(e.interests) > maxForeseenInterests {
		return false
	}
	x.out.State |= epollIsOpen | epollIsOld
	for _, i := range e.interests {
		if i.references == 0 {
			continue
		}
		if !isForeseeable(i.file) {
			return false
		}
		present, isWatched := x.bitOf(i)
		if i.event.Events&(epollEdge|epollOneShot) != 0 { // reporting it would change it
			if raised, _ := i.raised(); raised != 0 {
				return false
			}
			x.epoll.unset = readLocally
		} else if !isWatched {
			x.watchEntry(i.description, i.event, present)
		}
	}
	return true
}

// bitOf sets and returns the bit of an entry that the instance has now, and reports whether a habit makes the same entry.
func (x *forecaster) bitOf(i *interest) (present uint64, isOfHabit bool) {
	var last *epollChange
	for j := range x.epoll.changes {
		if c := &x.epoll.changes[j]; c.fd() == i.fd && c.target == i.description {
			last = c
			if c.entry != 0 && c.event == i.event {
				x.out.State |= c.has | c.entry
				return c.entry, true
			}
		}
	}
	if last == nil {
		return epollIsOld, false
	}
	x.out.State |= last.has
	last.old = x.newBit(true)
	return last.old, false
}

func (x *forecaster) addChange(c *epollChange) {
	a := child.Answer{Mask: epollIsOpen | c.has, Want: epollIsOpen | c.has, Clear: c.has}
	for _, other := range x.epoll.changes {
		if other.fd() == c.fd() {
			a.Clear |= other.entry | other.old
		}
	}
	if c.Args[1] == syscall.EPOLL_CTL_DEL {
		x.add(c.habit, &a)
		return
	}
	if c.Args[1] == syscall.EPOLL_CTL_ADD {
		a.Want = epollIsOpen
	}
	a.Set = c.has | c.entry
	x.add(c.habit, &a, child.Access{Kind: child.Expect, Arg: 3, Bytes: child.Bytes([]syscall.EpollEvent{c.event})})
}

// addEpollWait has no answer with several events, because each wait changes their order.
func (x *forecaster) addEpollWait(h *habit) {
	for state, a := range x.states(x.epoll.unset | epollIsOpen) {
		a.Want |= epollIsOpen
		var event [1]syscall.EpollEvent
		for i := range x.watches {
			if w := &x.watches[i]; w.raised(state) != 0 {
				event[0] = syscall.EpollEvent{Events: w.raised(state), Fd: w.data[0], Pad: w.data[1]}
				a.Result++
			}
		}
		if doesNotWait := h.checked&arg3 != 0; a.Result == 0 && doesNotWait {
			x.add(h, &a)
		} else if a.Result == 1 {
			x.add(h, &a, child.Access{Kind: child.Put, Arg: 1, Bytes: child.Bytes(event[:])})
		}
	}
}

//go:build linux && (amd64 || arm64)

package trap

import (
	"slices"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child"
)

const (
	epollOneShot = 1 << 30
	epollEdge    = 1 << 31
)

// epoll is an epoll instance.
type epoll struct {
	inert
	interests []*interest // those that were reported last are at the end, so none is starved
}

// interest is one entry. As on Linux, it ends when the last descriptor of its file is closed.
type interest struct {
	*description
	fd       int
	event    syscall.EpollEvent
	reported uint64 // the edge at which it was last reported
	disabled bool
}

// raised returns the bits to report now.
func (i *interest) raised() (events uint32, edge uint64) {
	if i.references == 0 || i.disabled {
		return 0, 0
	}
	if events, edge = i.ready(); i.event.Events&epollEdge != 0 && edge == i.reported {
		return 0, edge
	}
	return events & (i.event.Events | alwaysReported), edge
}

func (e *epoll) ready() (events uint32, edge uint64) {
	for _, i := range e.interests {
		raised, itsEdge := i.raised()
		events, edge = events|bitIf(raised != 0, pollIn), edge+itsEdge
	}
	return events, edge
}

func (t *thread) epollCreate() result { return t.process.open(&epoll{}, syscall.O_RDWR) }

func (t *thread) epollCreate1() result {
	t.learn(creatingEpoll, arg0, [3]uint64{})
	return t.process.open(&epoll{}, syscall.O_RDWR|t.int(0)&syscall.O_CLOEXEC)
}

func (t *thread) epollCtl(_ *description, e *epoll) result {
	op, fd := t.int(1), t.int(2)
	target, open := t.process.descriptors[fd]
	switch {
	case !open:
		return fail(syscall.EBADF)
	case !pollable(target.file):
		return fail(syscall.EPERM)
	case target.file == file(e), op < syscall.EPOLL_CTL_ADD || op > syscall.EPOLL_CTL_MOD:
		return fail(syscall.EINVAL)
	case op == syscall.EPOLL_CTL_ADD && watches(target.file, e):
		return fail(syscall.ELOOP)
	}
	e.interests = slices.DeleteFunc(e.interests, func(i *interest) bool { return i.references == 0 })
	at := slices.IndexFunc(e.interests, func(i *interest) bool { return i.fd == fd && i.description == target.description })
	switch {
	case op == syscall.EPOLL_CTL_ADD && at >= 0:
		return fail(syscall.EEXIST)
	case op != syscall.EPOLL_CTL_ADD && at < 0:
		return fail(syscall.ENOENT)
	case at >= 0:
		e.interests = slices.Delete(e.interests, at, at+1)
	}
	var event syscall.EpollEvent
	if op != syscall.EPOLL_CTL_DEL {
		event = load[syscall.EpollEvent](t, t.Args[3])
		e.interests = append(e.interests, &interest{description: target.description, fd: fd, event: event})
		t.host.changed()
	}
	if event.Events&(epollEdge|epollOneShot) == 0 {
		t.learnInput(changingEpoll, arg0|arg1|arg2, child.Bytes([]syscall.EpollEvent{event}))
	}
	return 0
}

// watches reports whether a file is an epoll instance that watches another, directly or not.
func watches(f file, other *epoll) bool {
	e, isEpoll := f.(*epoll)
	return isEpoll && slices.ContainsFunc(e.interests, func(i *interest) bool { return i.file == file(other) || watches(i.file, other) })
}

func pollable(f file) bool {
	_, regular := f.(seekable)
	return !regular
}

func (t *thread) epollWait(_ *description, e *epoll) result {
	t.learnEpollWait(0)
	return t.epollUntil(e, t.afterMillis(t.int(3)), 0)
}

func (t *thread) epollPwait(_ *description, e *epoll) result {
	t.learnEpollWait(arg4)
	return t.epollUntil(e, t.afterMillis(t.int(3)), t.Args[4])
}

func (t *thread) epollWait2(_ *description, e *epoll) result {
	return t.epollUntil(e, t.after(t.Args[3], nanos), t.Args[4])
}

func (t *thread) epollUntil(e *epoll, deadline int64, mask uint64) result {
	if t.int(2) <= 0 {
		return fail(syscall.EINVAL)
	}
	var events []syscall.EpollEvent
	scan := func() int {
		events = e.take(t.int(2))
		return len(events)
	}
	return t.awaitEvents(deadline, mask, scan, func() { t.put(t.Args[1], child.Bytes(events)) })
}

// take returns up to n events, and marks them as reported.
func (e *epoll) take(n int) (events []syscall.EpollEvent) {
	var taken []*interest
	e.interests = slices.DeleteFunc(e.interests, func(i *interest) bool {
		raised, edge := i.raised()
		if raised == 0 || len(events) == n {
			return false
		}
		i.reported, i.disabled = edge, i.event.Events&epollOneShot != 0
		events, taken = append(events, syscall.EpollEvent{Events: raised, Fd: i.event.Fd, Pad: i.event.Pad}), append(taken, i)
		return true
	})
	e.interests = append(e.interests, taken...)
	return events
}

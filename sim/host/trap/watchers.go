//go:build linux && (amd64 || arm64)

package trap

import (
	"slices"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/internal/inotify"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
)

// watcher is an inotify descriptor.
type watcher struct {
	inert
	inotify.Instance
	host *host
	edge uint64
}

func (w *watcher) read(b []byte) (int, syscall.Errno) { return w.Read(b) }
func (w *watcher) ready() (uint32, uint64)            { return bitIf(w.HasEvents(), pollIn), w.edge }

func (w *watcher) close() {
	w.host.watchers = slices.DeleteFunc(w.host.watchers, func(o *watcher) bool { return o == w })
}

func (w *watcher) changed() {
	w.edge++
	w.host.changed()
}

func (h *host) notify(m *fs.Mount, n fs.Notice) {
	for _, w := range h.watchers {
		if w.Notify(m, n) {
			w.changed()
		}
	}
}

func inotifyInit(flags func(*thread) int) handler {
	return func(t *thread) result {
		if flags(t)&^counterFlags != 0 {
			return fail(syscall.EINVAL)
		}
		w := &watcher{host: t.host, edge: 1}
		t.host.watchers = append(t.host.watchers, w)
		return t.process.open(w, syscall.O_RDONLY|flags(t))
	}
}

func (t *thread) addWatch(_ *description, w *watcher) result {
	follow := !t.has(2, inotify.NoFollow)
	at, errno := t.locateArg(path1, follow)
	if errno != 0 {
		return fail(errno)
	}
	st, errno := t.statAt(at, follow)
	switch {
	case errno != 0:
		return fail(errno)
	case t.has(2, inotify.OnlyDirectory) && st.Mode&syscall.S_IFMT != syscall.S_IFDIR:
		return fail(syscall.ENOTDIR)
	}
	return count(w.Watch(inotify.Target{Mount: at.mount, Inode: st.Ino}, uint32(t.Args[2])))
}

func (t *thread) removeWatch(_ *description, w *watcher) result {
	defer w.changed()
	return fail(w.Unwatch(int32(t.int(1))))
}

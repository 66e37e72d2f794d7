//go:build linux && (amd64 || arm64)

package trap

import (
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child"
)

// signalFile is a signalfd. As on Linux, it shows the pending signals of whichever thread uses it.
type signalFile struct {
	inert
	host *host
	mask child.SignalSet

	// The thread for which it was last found empty, and its process's count of signals then. Asking the kernel is slow.
	emptyFor *thread
	emptyAt  int
}

func (t *thread) signalfd() result  { return t.newSignalFile(0) }
func (t *thread) signalfd4() result { return t.newSignalFile(t.int(3) & counterFlags) }

func (t *thread) newSignalFile(flags int) result {
	f := signalFile{host: t.host, mask: load[child.SignalSet](t, t.Args[1])}
	if t.int(0) == -1 {
		return t.process.open(&f, syscall.O_RDWR|flags)
	}
	return on(syscall.EINVAL, func(t *thread, _ *description, old *signalFile) result {
		*old = f
		t.host.changed()
		return result(t.int(0))
	})(t)
}

func (f *signalFile) ready() (uint32, uint64) {
	t := f.host.caller
	edge := uint64(t.process.signals) + 1
	if f.emptyFor == t && f.emptyAt == t.process.signals {
		return 0, edge
	}
	if t.Signals().Pending&f.mask != 0 {
		return pollIn, edge
	}
	f.emptyFor, f.emptyAt = t, t.process.signals
	return 0, edge
}

// readSignals lets the real kernel take the signals from its queue, through a real signalfd in place of the placeholder.
func (t *thread) readSignals(f *signalFile) result {
	if events, _ := f.ready(); events == 0 {
		return fail(syscall.EAGAIN)
	}
	if !t.InstallSignalFile(t.int(0), f.mask) {
		return t.refuse("reading a signalfd whose descriptor is too high", syscall.EINVAL)
	}
	return native
}

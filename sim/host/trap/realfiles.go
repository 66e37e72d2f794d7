//go:build linux && (amd64 || arm64)

package trap

import (
	"syscall"
)

// A runtime reads thousands of real files when it starts, and which ones depends on caches that come and go. Such calls
// draw nothing from the seed and take next to no time, so a seed keeps its schedule when a cache is added or removed.

// cost is how a completed call counts towards a time slice.
type cost uint8

const (
	ordinary   cost = iota
	realLookup      // it looked for a real file, or asked about one
	realRead        // it read, mapped or closed one
)

// With the rule RealDescriptorRange, other files get no descriptor from firstUnused to endReal, and real files get those from firstReal.
const firstUnused, firstReal, endReal = 510, 512, 4096

// isReal reports whether a descriptor is that of a real file.
func (p *process) isReal(fd int) bool {
	f := p.diskFile(fd)
	return f != nil && f.Real() && (!p.host.rules.RealDescriptorRange || firstReal <= fd && fd < endReal)
}

// charge sets the cost of the current call if a descriptor is that of a real file.
func (t *thread) charge(fd int, c cost) {
	if t.process.isReal(fd) {
		t.cost = c
	}
}

// costOf returns the cost of a call that is about to be handled, as far as its row says.
func (t *thread) costOf(c *call) cost {
	if c.has(readsFile) && t.process.isReal(t.int(0)) {
		return realRead
	}
	return ordinary
}

// readOnly reports whether nothing can be changed at a location.
func (t *thread) readOnly(at location) bool {
	return at.mount == nil || at.real && t.host.rules.ReadOnlyRealFiles || t.isMountedReadOnly(at)
}

// isMountedReadOnly reports whether a container's mount forbids changes. As on Linux, it does not hinder the use of a FIFO.
func (t *thread) isMountedReadOnly(at location) bool {
	c := t.host.container()
	if c == nil || len(c.ReadOnly) == 0 || at.mount == nil || t.host.rules.WritableMounts {
		return false
	}
	name, isFIFO := at.mount.Resolve(at.dir, at.path, at.follow)
	return !isFIFO && c.IsReadOnly(name)
}

// refuseChange is the answer to a call that would change something read-only. A call that would fail anyway fails as it would
// on Linux, because programs rely on EEXIST and ENOENT.
func (t *thread) refuseChange(at location, creates bool) result {
	switch _, errno := t.statAt(at, false); {
	case creates && errno == 0:
		return fail(syscall.EEXIST)
	case !creates && errno != 0:
		return fail(errno)
	}
	return t.refuseWrite(at)
}

func (t *thread) refuseWrite(at location) result {
	if t.isMountedReadOnly(at) {
		return fail(syscall.EROFS)
	}
	if !t.host.rules.ReadOnlyRealFiles { // /proc, /sys and /dev are root's
		return fail(syscall.EACCES)
	}
	t.host.guest.refused(t.newRefusal("was refused a change of "+at.name()+", which is a file of the real machine", "hunt again: only stored plans of an earlier release cannot change such files", syscall.EROFS))
	return fail(syscall.EROFS)
}

//go:build linux && (amd64 || arm64)

package trap

import (
	"path"
	"strings"
	"syscall"

	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/sim/host/container"
	"github.com/zoobreak/zoobreak/sim/host/internal/image"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
)

// How a host differs whose program has a container: in its files, its process 1 and its users.

// container returns nil for a host that has the real machine's files.
func (h *host) container() *container.Spec { return h.program.Container }

// underRules returns the program with the container that a plan's engine gives it.
func underRules(p *program.Program, rules *engine.Rules) *program.Program {
	if p.Container == nil || !rules.BasicContainers {
		return p
	}
	basic := *p
	basic.Container = p.Container.Basic()
	return &basic
}

// containerImage is image for such a host.
func (h *host) containerImage() *image.Image {
	m := image.OfContainer(h.container())
	m.SetView(h.program.View)
	m.Generated, m.Private = h.generatedFile, h.guest.storage.memoryDirs()
	for _, f := range h.program.Files {
		if path.IsAbs(f.Name) {
			m.AddFile(f.Name, f.Content)
		}
	}
	if !within(h.program.WorkDir, program.DiskDir) {
		m.AddDirectory(h.program.WorkDir)
	}
	return m
}

// runtimeIDs are the process ids that a container's runtime uses up, the first of which is left for the program. Unlike a host, a
// container has the same ids after a restart, so a stale pid file may name a process.
const runtimeIDs = 6

// beginIDs is called before the first process is made.
func (h *host) beginIDs() {
	if c := h.container(); c != nil && c.HasInit {
		h.lastID = runtimeIDs
	} else if c != nil {
		h.lastID = 0
	}
}

// becomeInit is called after that. Process 1 adopts all orphans.
func (h *host) becomeInit() {
	if h.first.id == 1 {
		h.lastID, h.first.subreaper = runtimeIDs, true
	}
}

// callerIsRoot reports whether the current call is exempt from the permissions of files.
func (h *host) callerIsRoot() bool {
	return h.container() != nil && h.caller != nil && h.caller.isRoot()
}

// chroot accepts the root itself, with which entrypoints use the command chroot to change their user.
func (t *thread) chroot() result {
	if t.host.container() != nil && t.isRoot() && path.Clean(t.text(t.Args[0])) == "/" {
		return 0
	}
	return t.refuse("the system call chroot", syscall.ENOSYS)
}

// prctlInContainer handles the options by which entrypoints drop privileges.
func (t *thread) prctlInContainer() (r result, handled bool) {
	const setNoNewPrivs = 38
	if t.host.container() == nil {
		return 0, false
	}
	switch t.int(0) {
	case setNoNewPrivs:
		t.noNewPrivileges = true
		return 0, true
	case getNoNewPrivs:
		return result(bitIf(t.noNewPrivileges, 1)), true
	case syscall.PR_CAPBSET_DROP, syscall.PR_SET_SECUREBITS: // capabilities are not simulated
		return 0, true
	}
	return 0, false
}

// containerFiles are the special files that only a container has. They say that it has no limits.
var containerFiles = map[string]string{
	"/sys/fs/cgroup/memory.max": "max\n", "/sys/fs/cgroup/cpu.max": "max 100000\n", "/proc/sys/kernel/cap_last_cap": "40\n",
}

// mapsInContainer takes the real file maps, and removes all that depends on where the image is unpacked.
func (h *host) mapsInContainer(maps []byte) (inside []byte) {
	if h.container() == nil {
		return maps
	}
	for line := range strings.Lines(string(maps)) {
		if at := strings.IndexByte(line, '/'); at >= 0 {
			line = strings.Join(strings.Fields(line)[:3], " ") + " fe:00 1 " + h.container().Inside(line[at:len(line)-1]) + "\n"
		}
		inside = append(inside, line...)
	}
	return inside
}

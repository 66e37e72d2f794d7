//go:build linux && (amd64 || arm64)

package trap

import (
	"cmp"
	"slices"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
)

// trapped returns the latest incarnation of a guest that has no Launcher, or nil.
func (g *Guest) trapped() *host {
	h, _ := g.host.(*host)
	return h
}

// connectSockets gives a guest's sockets what they need to know of its files, processes and clock.
func connectSockets(g *Guest, c *socket.Config) {
	c.Paths, c.Detailed = socketPaths{g}, !g.config.Rules.BasicSockets
	c.Caller = func() socket.Credentials { return g.trapped().caller.credentials() }
	if !g.config.Rules.BasicSockets {
		c.Syslog = func(message []byte) { g.trapped().syslog(message) }
	}
	c.HasDockerResolver = func() bool { return g.trapped().container() != nil && !g.config.Rules.BasicContainers }
	c.WallClock = func() time.Time {
		if h := g.trapped(); h.alive() && !h.running { // a datagram arrives between its turns
			h.readClock()
		}
		return g.trapped().wallClock()
	}
}

// socketPaths implements socket.Paths for the thread that is making a call.
type socketPaths struct{ guest *Guest }

func (p socketPaths) MakeSocket(name string) (uint64, syscall.Errno) {
	t := p.guest.trapped().caller
	at, errno := t.resolve(atCwd, name, false)
	if errno != 0 {
		return 0, errno
	}
	if t.readOnly(at) {
		return 0, syscall.Errno(-t.refuseWrite(at))
	}
	if errno := at.mount.MakeSocket(at.dir, at.path, t.permissions(0o777)); errno != 0 {
		return 0, errno
	}
	inode, errno := p.FindSocket(name)
	if t.host.isVolume(at.mount) {
		p.guest.volumeSockets = append(p.guest.volumeSockets, inode)
	}
	return inode, errno
}

// FindSocket finds no socket of the real machine.
func (p socketPaths) FindSocket(name string) (uint64, syscall.Errno) {
	h := p.guest.trapped()
	at, errno := h.caller.resolve(atCwd, name, true)
	if errno != 0 || at.mount == nil {
		return 0, cmp.Or(errno, syscall.ENOENT)
	}
	st, errno := at.mount.Stat(at.dir, at.path, 0)
	inode := st.Inode*uint64(len(h.mounts)) + uint64(slices.Index(h.mounts, at.mount))
	isShared := st.Mode&syscall.S_IFMT == syscall.S_IFSOCK && h.isVolume(at.mount)
	if isShared && h.caller.Number != syscall.SYS_BIND && !slices.Contains(p.guest.volumeSockets, inode) {
		h.caller.refuseForeignSocket(name)
	}
	return inode, errno
}

// refuseForeignSocket names a connection that would succeed between containers, which share a kernel. Simulated hosts do not.
func (t *thread) refuseForeignSocket(name string) {
	if !t.host.rules.CoarseRefusals {
		cause := "was refused a connection to " + name + ", a unix socket of another simulated host"
		t.gap(t.newRefusal(cause, "connect over TCP", syscall.ECONNREFUSED))
	}
}

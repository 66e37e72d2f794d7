//go:build linux && (amd64 || arm64)

package trap

import (
	"net/netip"
	"path"
	"regexp"
	"strings"

	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

// A holder that releases its lock from a listener was not waiting in a call, and so could have let go in time. Any other thread
// may be a worker whose call has only now failed. This file finds the threads on which client libraries call listeners.

// listenerName matches those of Curator and of Apache's client. A JVM shortens a name at its end, or in its middle.
var listenerName = regexp.MustCompile(`^Curator-Connect|^Curator\.\.ager-|-Event|-Ev\.\.Thread$`)

// noteConnect finds the thread that keeps kazoo's connection. Other runtimes may move their tasks between threads.
func (t *thread) noteConnect(to netip.AddrPort) {
	toZooKeeper := net.Port(to.Port()) == record.ZooKeeperPort
	if toZooKeeper && strings.HasPrefix(path.Base(t.process.executable), "python") {
		t.keepsConnection = true
	}
}

func (t *thread) callsListeners() bool {
	return t.keepsConnection || listenerName.MatchString(t.name)
}

package machine

import (
	"github.com/zoobreak/zoobreak/clock/kernel"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/net/simnet"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
	"github.com/zoobreak/zoobreak/sim/resource"
)

// Config describes a host. It is the same for all incarnations.
type Config struct {
	Kernel  *kernel.Kernel
	Host    *simnet.Host
	Key     rng.Key
	Traits  Traits
	Disk    *fs.Disk      // nil: it has none
	Sockets socket.Config // Boot sets Kernel, Host, Incarnation and PortOffset
	Record  record.Config // Boot sets Kernel and Network
}

// Machine is a host during one incarnation of its program. Its fields never change.
type Machine struct {
	Incarnation int     // from 1
	Key         rng.Key // the source of this incarnation's randomness
	Sockets     *socket.Stack
	Disk        *fs.Disk // outlives the incarnation; the front end mounts it
	Record      *record.Recorder

	config   Config
	previous *Machine
}

// Boot returns the first incarnation, which receives the host's network events from now on.
func Boot(c Config) *Machine {
	c.Sockets.Kernel, c.Sockets.Host = c.Kernel, c.Host
	c.Record.Kernel, c.Record.Network = c.Kernel, c.Host
	m := &Machine{Incarnation: 1, Key: c.Key, Record: record.New(c.Record), config: c}
	return m.attach()
}

// Next returns the incarnation that follows m, which has ended. It has the same disk, no sockets, and other randomness.
func (m *Machine) Next() *Machine {
	next := &Machine{Incarnation: m.Incarnation + 1, Key: m.Key.Of("next life"), Record: m.Record.Next(), config: m.config, previous: m}
	return next.attach()
}

func (m *Machine) attach() *Machine {
	sockets := m.config.Sockets
	sockets.Incarnation, sockets.PortOffset = m.Incarnation, m.config.Traits.Port
	m.Sockets, m.Disk = socket.NewStack(sockets), m.config.Disk
	m.config.Host.Run(m)
	return m
}

// NetEvent implements simnet.Owner. The connection to the outside resource is the recorder's, and is no socket.
func (m *Machine) NetEvent(ev net.Event) {
	if !m.Record.NetEvent(ev) {
		m.Sockets.NetEvent(ev)
	}
}

// PeerClosedWrite implements simnet.HalfCloser.
func (m *Machine) PeerClosedWrite(c net.Conn) { m.Sockets.PeerClosedWrite(c) }

// Effect must be called on the latest incarnation when a request takes effect at the outside resource. The request
// may be that of an earlier one.
func (m *Machine) Effect(q resource.Request, reply resource.Reply) {
	for ; m != nil; m = m.previous {
		m.Record.Effect(q, reply)
	}
}

// Halt ends the run for this incarnation: its tasks complete, its connections read end of file, and nothing that it
// does reaches the network or the history any more.
func (m *Machine) Halt() {
	m.Record.Close()
	m.Sockets.Halt()
}

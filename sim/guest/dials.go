package guest

import (
	stdnet "net"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/sim/callsites/goroutines"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

// dialer is a place in a program that dials.
type dialer struct {
	stack   []history.Site
	library string
}

// outgoing is a connection that the program has dialed.
type outgoing struct {
	conn   *Conn
	to     net.Addr
	by     *dialer
	period int
}

// recordDial records how a TCP dial ended, and who made it. The connection is nil if it failed.
func (p *Process) recordDial(network string, to stdnet.Addr, c *Conn, err error) {
	if c != nil && isTCP(network) && p.b.sites != nil {
		c.dialed = net.Addr(to.String())
	}
	if !isTCP(network) || !p.isClient() || p.over() {
		return
	}
	d := dialEnded{record.Dialed{To: net.Addr(to.String())}, takeCallers(), c}
	if err != nil {
		d.fact.Error = err.Error()
	}
	p.post(0, &d)
}

// dialEnded is the request to record a dial.
type dialEnded struct {
	fact record.Dialed
	from callers
	conn *Conn // nil if the dial failed
}

func (d *dialEnded) apply(p *Process) {
	by := p.b.dialerAt(d.from)
	d.fact.Library = by.library
	p.machine.Record.Do(d.fact)
	p.dropClosed()
	if d.conn != nil {
		p.outgoing = append(p.outgoing, outgoing{d.conn, d.fact.To, by, len(p.b.periods.firstIDs)})
	}
}

func (p *Process) dropClosed() {
	stacks.Lock()
	defer stacks.Unlock()
	p.outgoing = slices.DeleteFunc(p.outgoing, func(o outgoing) bool { return !o.conn.socket.Connected() })
}

// dialerAt looks up the names of a stack, once in a run. For the driver.
func (b *Bubble) dialerAt(from callers) *dialer {
	d := b.dialers[from]
	if d == nil {
		d = &dialer{stack: sites(from.frames())}
		d.library = goroutines.LibraryIn(d.stack)
		b.dialers[from] = d
	}
	return d
}

// MayDialOutside reports whether, in tier A, a client has taken the addresses of the servers, and no program has opened a simulated
// socket. Its library then most likely dials by itself.
func (b *Bubble) MayDialOutside() bool {
	hasAddresses := func(p *Process) bool { return p.isClient() && p.hasAddresses.Load() }
	hasSocket := func(p *Process) bool { return p.openedSocket.Load() }
	return slices.ContainsFunc(b.processes, hasAddresses) && !slices.ContainsFunc(b.processes, hasSocket)
}

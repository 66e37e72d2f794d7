package guest

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/net"
)

// dialer is a place in a program that dials.
type dialer struct {
	stack   []history.Site
	library string
}

// outgoing is a connection that the program has dialed.
type outgoing struct {
	conn   *Conn
	by     *dialer
	period int
}

// recordDial records how a dial ended, and who made it. The connection is nil if it failed.
func (p *Process) recordDial(to net.Addr, c *Conn, err error) {
	if !p.isClient() || p.b.over.Load() {
		return
	}
	from, detail := takeCallers(), &history.Guest{Address: string(to), ZooKeeper: isClientPort(to)}
	if err != nil {
		detail.Error = err.Error()
	}
	p.b.inbox.post(p, 0, func() {
		by := p.b.dialerAt(from)
		detail.Library = by.library
		p.fact(history.Fact{Kind: history.Dialed, Guest: detail})
		p.dropClosed()
		if err == nil {
			p.outgoing = append(p.outgoing, outgoing{c, by, len(p.b.periods.firstIDs)})
		}
	})
}

func (p *Process) dropClosed() {
	p.outgoing = slices.DeleteFunc(p.outgoing, func(o outgoing) bool { return o.conn.conn == 0 })
}

func isClientPort(a net.Addr) bool {
	_, port, err := a.Split()
	return err == nil && port == clientPort
}

// dialerAt looks up the names of a stack, once in a run. For the driver.
func (b *Bubble) dialerAt(from callers) *dialer {
	d := b.dialers[from]
	if d == nil {
		d = &dialer{stack: sites(from.frames())}
		d.library = libraryIn(d.stack)
		b.dialers[from] = d
	}
	return d
}

// libraryIn returns the package that owns the connections dialed from a stack: the innermost library. go-zookeeper/zk and its
// forks own theirs also when they dial through a function that another library has given them.
func libraryIn(stack []history.Site) (library string) {
	for _, s := range stack {
		switch {
		case s.Origin != history.InLibrary:
		case strings.HasSuffix(s.Package, "go-zookeeper/zk"):
			return s.Package
		case library == "":
			library = s.Package
		}
	}
	return library
}

package programs

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
)

// Defect is a known defect of the current release of a client library. Its users cannot fix it, so a run that shows it is
// counted as a threat under the defect's ID, and does not fail unless its history says Strict.
type Defect struct {
	ID   string
	Text string
}

// currentZK is the import path of go-zookeeper/zk.
const currentZK = "github.com/go-zookeeper/zk"

var slowHandshake = Defect{
	ID:   "known defect of go-zookeeper/zk: slow handshake timeout",
	Text: "when a server accepts the connection and then dies, all calls wait for 10 receive timeouts (27 s with a 4 s session) although other servers would answer",
}

// KnownDefects returns all of them.
func KnownDefects() []Defect { return []Defect{slowHandshake} }

// waitsInCurrentZK reports whether go-zookeeper/zk is in a handshake for the client of a stuck goroutine. Up to v1.0.2
// a call waited in a plain receive, which Close does not end. That is another defect, and an upgrade fixes it.
func (c *census) waitsInCurrentZK(stuck *history.Fact) bool {
	if g := stuck.Guest.Group; g.Top().Function == currentZK+".(*Conn).request" && g.State != "select" {
		return false
	}
	return slices.ContainsFunc(c.goroutines, func(f *history.Fact) bool {
		return (f.Client == stuck.Client || f.Client == 0) && f.Guest.Group.Top().Function == currentZK+".(*Conn).authenticate"
	})
}

// delayedByHandshake reports whether a long handshake of go-zookeeper/zk lasted into the second half of a settle time.
func (x *run) delayedByHandshake(g *guest, settled *history.Fact) bool {
	if !slices.ContainsFunc(g.dials, func(f *history.Fact) bool { return f.Guest.Library == currentZK }) {
		return false
	}
	return slices.ContainsFunc(x.requests(g, settled.Seq), func(op *history.Op) bool {
		until := settled.At
		if checkers.End(op) < settled.Seq {
			until = op.ReturnAt
		}
		return isHandshake(op) && until >= midpoint(settled) && until.Sub(op.CallAt) > recently
	})
}

package excuses

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/defects"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/wire"
)

// This file finds evidence that the client library is to blame.

// currentZK is the import path of go-zookeeper/zk.
const currentZK = "github.com/go-zookeeper/zk"

func usesCurrentZK(x *held.Index, client int) bool {
	return slices.ContainsFunc(x.Process(client).Dials, func(f *history.Fact) bool { return f.Guest.Library == currentZK })
}

// usesGoLibrary is false for a program in another language, whose dials name no library.
func usesGoLibrary(x *held.Index, client int) bool {
	return slices.ContainsFunc(x.Process(client).Dials, func(f *history.Fact) bool { return f.Guest.Library != "" })
}

// silenceUnnoticed: the library still sent requests on a connection that it should have given up, after two thirds of a
// session timeout without a message. The program's time starts when that connection ends.
func silenceUnnoticed(x *held.Index, c *Case) *Evidence {
	if c.Deadline.Signal != Silence {
		return nil
	}
	session := x.Session(x.Basis(c.Hold).Session)
	heard, timeout := session.LastHeard()
	sent := held.Last(x.Requests(c.Client, c.Hold.From, c.Hold.Until), func(op *history.Op) bool {
		return op.Session == session.ID && !held.IsHandshake(op) && op.CallAt > heard.Add(timeout*2/3)
	})
	if sent == nil || spanOf(sent).To < heard.Add(timeout) {
		return nil
	}
	if due, _ := (Deadline{Since: spanOf(sent).To, Allowed: held.Reaction}).after(hindrances(x, c)); due < c.At {
		return nil
	}
	e := evidence(sent.Call, "its library reported no disconnect: it still sent %s on the silent connection at %s", sent.Name, sent.CallAt)
	e.ofOtherLibrary = !defects.IsOfKazoo(x.Basis(c.Hold).Path)
	return e
}

// eventLostIn finds a watch that the program set, and that never fired because the library's setWatches claimed to have seen
// the change.
func eventLostIn(currentZK bool) func(*held.Index, *Case) *Evidence {
	return func(x *held.Index, c *Case) *Evidence {
		site := x.SiteOf(c.Name)
		for _, w := range x.Watches() {
			own := w.Set.Client == c.Client || c.Kind == OwedItem && c.Path != ""
			if !own || c.Path != "" && w.Set.Path != c.Path || usesCurrentZK(x, w.Set.Client) != currentZK {
				continue
			}
			if c.Kind == Stall && site.Known && !site.Has(w.Set.Path) && !isLastRequest(x, w.Set, c.By) {
				continue
			}
			if e := skippedChange(x, w, c.By); e != nil {
				e.ofOtherLibrary = !currentZK
				return e
			}
		}
		return nil
	}
}

// isLastRequest reports whether a process has made no other call before a position, so that it may well wait for the event of this one.
func isLastRequest(x *held.Index, op *history.Op, before uint64) bool {
	return !slices.ContainsFunc(x.Requests(op.Client, op.Call, before), isCall)
}

func skippedChange(x *held.Index, w *held.Watch, by uint64) *Evidence {
	if end := cmp.Or(w.Fired, w.Lost); len(w.SetAgain) == 0 || end != nil && end.Seq < by {
		return nil
	}
	change := x.Trigger(w)
	if change == nil || x.ReadAgain(w, change.Zxid, by) {
		return nil
	}
	i := slices.IndexFunc(w.SetAgain, func(op *history.Op) bool { return op.Call < by && op.Detail.Since >= change.Zxid })
	if i < 0 {
		return nil
	}
	e := evidence(change.Seq, "its library lost the event for the change of %s in zxid %s: ", change.Path, change.Zxid)
	if i > 0 && !held.IsAnswered(w.SetAgain[i-1]) {
		first := w.SetAgain[i-1]
		e.How += fmt.Sprintf("a setWatches from zxid %s at %s got no reply, and ", first.Detail.Since, first.CallAt)
		e.Proof = append(e.Proof, first.Call)
	}
	skips := w.SetAgain[i]
	e.How += fmt.Sprintf("the setWatches at %s asked only for changes after zxid %s", skips.CallAt, skips.Detail.Since)
	e.Proof = append(e.Proof, skips.Call)
	return e
}

func isInFlush(g *history.Group) bool {
	return g.State == "chan send" && g.Top().Function == currentZK+".(*Conn).flushRequests"
}

// blockedFlush: only the library has the channel on which this goroutine sends.
func blockedFlush(_ *held.Index, c *Case) *Evidence {
	if !isInFlush(c.Goroutine) {
		return nil
	}
	return &Evidence{How: "; only its library has that channel"}
}

// reauthDeadlock breaks nearly every rule about progress, also in the clients that wait for the deadlocked one.
func reauthDeadlock(x *held.Index, _ *Case) *Evidence {
	loops := blockedLoops(x)
	if len(loops) == 0 {
		return nil
	}
	return evidence(loops[0].Seq, "a connection's loop is blocked at %s", loops[0].Guest.Group.Top())
}

func blockedLoops(x *held.Index) []*history.Fact {
	if len(x.Censuses) == 0 {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(x.Censuses[0].Goroutines), func(f *history.Fact) bool {
		return !isInFlush(f.Guest.Group) || len(authenticated(x, f.Client)) == 0
	})
}

// authenticated returns the owner of a goroutine if it has sent credentials, or all that have if the owner is unknown.
func authenticated(x *held.Index, owner int) (clients []int) {
	for i := range x.Ops {
		if op := &x.Ops[i]; held.IsAuth(op) && (owner == 0 || op.Client == owner) && !slices.Contains(clients, op.Client) {
			clients = append(clients, op.Client)
		}
	}
	return clients
}

// Deadlocked returns the processes whose library may have deadlocked.
func Deadlocked(x *held.Index) (clients []int) {
	for _, loop := range blockedLoops(x) {
		clients = append(clients, authenticated(x, loop.Client)...)
	}
	return clients
}

// protectedName matches a path up to the random id by which a protected create recognizes its node.
var protectedName = regexp.MustCompile(`^.*/_c_[0-9a-f]{32}-`)

// doubleCreate: a single protected create has made all of the nodes.
func doubleCreate(x *held.Index, c *Case) *Evidence {
	if len(c.Nodes) == 0 || !CreatedTwice(x, c.Nodes[0]) {
		return nil
	}
	id := protectedName.FindString(string(c.Nodes[0]))
	if slices.ContainsFunc(c.Nodes, func(p wire.Path) bool { return !strings.HasPrefix(string(p), id) }) {
		return nil
	}
	return &Evidence{How: "; its library repeated a protected create whose reply was lost"}
}

// CreatedTwice reports whether a node is one of several that a single protected create of go-zookeeper/zk has made.
func CreatedTwice(x *held.Index, node wire.Path) bool {
	id, n := protectedName.FindString(string(node)), held.Last(x.Nodes(), func(n *held.Node) bool { return n.Path == node })
	if id == "" || n == nil || !usesCurrentZK(x, n.Client) {
		return false
	}
	return x.HoldRules && missedParent(x, n, id) || slices.ContainsFunc(x.Nodes(), func(o *held.Node) bool {
		return o.Session == n.Session && o.Path != node && strings.HasPrefix(string(o.Path), id)
	})
}

// missedParent reports whether a protected create lost its reply, and then looked for its node on a server that did not have
// the parent yet. Lock then creates its second node under another id.
func missedParent(x *held.Index, n *held.Node, id string) bool {
	lost := false
	for _, op := range x.Requests(n.Client, 0, held.Endless) {
		if held.IsCreate(op) && strings.HasPrefix(string(op.Path), id) {
			lost = op.Status == history.Unknown
		} else if lost && op.Path == n.Dir() {
			return held.IsRead(op) && op.Code == wire.NoNode
		}
	}
	return false
}

// slowHandshake: go-zookeeper/zk was in a long handshake when the program should have acted.
func slowHandshake(x *held.Index, c *Case) *Evidence {
	if c.Kind == Hang {
		// Up to v1.0.2 a call waited in a plain receive, which Close does not end. That is another defect, and an upgrade fixes it.
		if g := c.Goroutine; g == nil || g.Top().Function == currentZK+".(*Conn).request" && g.State != "select" {
			return nil
		}
		for _, f := range x.Censuses[0].Goroutines {
			if (f.Client == c.Client || f.Client == 0) && f.Guest.Group.Top().Function == currentZK+".(*Conn).authenticate" {
				return &Evidence{How: "; its library waits ten receive timeouts for that"}
			}
		}
	}
	hello := held.Last(x.SentBy(x.Process(c.Client), c.By), func(op *history.Op) bool {
		until := min(spanOf(op).To, c.At)
		return held.IsHandshake(op) && until >= c.Since && until.Sub(op.CallAt) > held.Recently
	})
	if hello == nil || !usesCurrentZK(x, c.Client) {
		return nil
	}
	return evidence(hello.Call, "its library waited long for the handshake of %s", hello.CallAt)
}

// defectNames has the name of a library's defect for each row that excuses one.
var defectNames = map[string]string{
	"silence-unnoticed": defects.KazooSilentServer,
	"event-lost":        defects.GoEventLost,
	"slow-handshake":    defects.GoSlowHandshake,
	"double-create":     defects.GoDoubleCreate,
	"blocked-flush":     defects.GoBlockedFlush,
	"reauth-deadlock":   defects.GoReauthDeadlock,
}

// DefectName returns the name under which users accept the defect that an excuse has found, or "".
func (e Excuse) DefectName() string {
	if e.ofOtherLibrary {
		return ""
	}
	return defectNames[e.Name]
}

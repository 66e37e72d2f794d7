package realrun

import (
	"fmt"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/scenarios/apache"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/wire"
)

// front passes the connections of one server's clients on to Apache's. The built-in server in it gets no request. It only
// takes part in elections, so that faults cause the outages that they would in an ensemble.
type front struct {
	builtIn
	apache  *standalone
	env     sim.Env
	report  func(history.Fact)
	relays  map[net.Conn]*relay
	leads   bool
	hasLed  bool
	stopped bool
}

// relay is one connection to Apache's server.
type relay struct {
	*link
	replies []byte // the beginning of a packet
	greeted bool
	session wire.SessionID
}

func (a *standalone) front(id int, boot sim.Boot) sim.Boot {
	return func(env sim.Env, now clock.Now) (sim.Server, error) {
		f := &front{apache: a, env: env, report: env.Evidence, relays: map[net.Conn]*relay{}}
		env.Evidence = f.noteElection
		s, err := boot(env, now)
		if err != nil {
			return nil, err
		}
		f.builtIn, a.fronts[id] = s.(builtIn), f
		return f, nil
	}
}

// noteElection records only who leads. The history has Apache's transactions as those of that server.
func (f *front) noteElection(fact history.Fact) {
	switch fact.Kind {
	case history.Role, history.Synced:
		f.leads = f.leads && fact.Role == history.Leading
		f.report(fact)
	case history.Established:
		f.leads, f.hasLed = true, true
		f.catchUp()
		f.report(history.Fact{Kind: history.Established, Epoch: fact.Epoch, Zxid: f.apache.head})
		f.apache.renewSessions()
	}
}

// catchUp records that the server has all transactions. As for apache.Observer, a zxid is the digest of its tree.
func (f *front) catchUp() {
	f.report(history.Fact{Kind: history.Restored, Zxid: f.apache.head, Hash: uint64(f.apache.head)})
}

func (f *front) NetEvent(now clock.Now, ev net.Event) {
	switch r := f.relays[ev.Conn]; {
	case ev.Kind == net.Accepted && ev.Port == apache.ClientPort:
		f.accept(ev.Conn)
	case r == nil:
		f.builtIn.NetEvent(now, ev)
	case ev.Kind == net.Received:
		r.send(ev.Data)
	case ev.Kind == net.Closed:
		f.drop(ev.Conn)
	}
}

func (f *front) accept(c net.Conn) {
	r := &relay{}
	if f.Serving() {
		r.link = f.apache.dial()
	}
	if r.link == nil {
		f.env.Net.Close(c)
		return
	}
	f.relays[c] = r
	r.read(func(b []byte) {
		f.apache.observe(r, b)
		f.env.Time.Post(func() { f.env.Net.Send(c, b) })
	}, func() {
		f.env.Time.Post(func() { f.drop(c) })
	})
}

// drop keeps the entry, because a paused server may still have events of the connection.
func (f *front) drop(c net.Conn) {
	if r := f.relays[c]; !r.closed {
		r.close()
		f.env.Net.Close(c)
	}
}

// Stop implements sim.Stopper.
func (f *front) Stop() {
	f.stopped = true
	for _, r := range f.relays {
		r.close()
	}
}

// observe takes what Apache's server sends, before the client does.
func (a *standalone) observe(r *relay, data []byte) {
	a.readLog()
	r.replies = append(r.replies, data...)
	for p := cutPacket(&r.replies); p != nil; p = cutPacket(&r.replies) {
		if r.greeted {
			if z := wire.DecodeReplyHeader(wire.NewDecoder(p[4:])).Zxid; z > a.head {
				a.run.fail(fmt.Errorf("the log of Apache ZooKeeper cannot be read up to the transaction %v", z))
			}
		} else if welcome, err := wire.DecodeConnectResponse(p[4:]); err == nil && welcome.TimeoutMillis > 0 {
			r.session, a.sessions[welcome.Session] = welcome.Session, welcome
		}
		r.greeted = true
	}
}

// renewEvery is well below the shortest session.
const renewEvery = 400 * time.Millisecond

func (a *standalone) settle() {
	if time.Since(a.polled) >= tick {
		a.readLog()
	}
	hasLeader := false
	for _, f := range a.fronts {
		if !f.stopped && f.Serving() {
			hasLeader = hasLeader || f.leads
			continue
		}
		for c := range f.relays {
			f.drop(c)
		}
	}
	if !hasLeader && time.Since(a.renewed) >= renewEvery {
		a.renewSessions()
	}
}

// renewSessions does what an ensemble does: it expires no session without a leader, and a new leader renews all.
func (a *standalone) renewSessions() {
	a.renewed = time.Now()
	connected := map[wire.SessionID]bool{}
	for _, f := range a.fronts {
		for _, r := range f.relays {
			connected[r.session] = connected[r.session] || !r.closed
		}
	}
	for id, s := range a.sessions {
		if !connected[id] {
			a.resume(s, nil)
		}
	}
}

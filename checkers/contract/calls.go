package contract

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// call is one call of the program.
type call struct {
	of   *replica
	op   *history.Op
	want *wire.Request // nil if its arguments are invalid
	body []byte        // of want, without the xid

	sends       int
	inflight    bool
	interrupted moment // when a connection last broke under it; zero if none has
	reply       *wire.Reply
	answered    moment
	done        bool
}

func (m *replica) begin(op *history.Op) *call {
	x := &call{of: m, op: op, want: requestOf(op)}
	if x.want != nil {
		var e wire.Encoder
		x.want.Encode(&e)
		x.body = e.Buf[4:]
	}
	if m.closing != nil || m.over() {
		x.body = nil // it must fail without being sent
	} else if op.Name == "close" {
		m.closing = x
	}
	m.pending = append(m.pending, x)
	return x
}

// refusedByPredecessor reports whether a call was made on the client that this one replaces, by a task that still had it. The
// history does not say on which client a call was made, but such a call fails at once, and not in this client's session.
func (m *replica) refusedByPredecessor(op *history.Op) bool {
	atOnce := op.Return == op.Call+1 && op.Failure() == history.SessionOver
	return m.replaces && atOnce && (op.Session == 0 || op.Session != m.session)
}

// matches reports whether a packet is the request of the call. The history does not have the secret of a credential.
func (x *call) matches(r *wire.Request, frame []byte) bool {
	return x.body != nil && (bytes.Equal(x.body, frame[4:]) || r.Op == wire.OpAuth && x.want.Op == wire.OpAuth && r.Scheme == x.want.Scheme)
}

// retries reports whether the policy sends the call again when its connection breaks.
func (x *call) retries() bool {
	switch policy := x.of.Policy.Retry; {
	case x.want.Op == wire.OpCloseSession, x.want.Op == wire.OpAuth:
		return true
	case x.want.Op.IsWrite():
		return policy == client.RetryLoss || policy == client.RetryLossAndExpiry
	default:
		return policy != client.RetryNothing
	}
}

// callOf returns the call that a request belongs to: the oldest that is waiting to be sent, and asks for the same.
func (m *replica) callOf(r *wire.Request, frame []byte) *call {
	fits := func(x *call) bool { return !x.inflight && x.reply == nil && x.matches(r, frame) }
	i := slices.IndexFunc(m.pending, fits)
	if i < 0 {
		m.find(Requests, "no such call: "+r.Op.String(), 0, "it sent a %s of %q (flags %d, version %d) that is not the request of any call in progress", r.Op, r.Path, r.Flags, r.Version)
		return nil
	}
	x := m.pending[i]
	switch {
	case x.interrupted.seq != 0 && !x.retries():
		m.find(Requests, "sent again", x.op.Call, "it sent its %s of %q again, which the policy %s does not allow", x.op.Name, x.op.Path, m.Policy.Name)
	case r.Op != wire.OpAuth && x.op.Call < m.conn.lastCall:
		m.find(Requests, "out of order", x.op.Call, "it sent its %s of %q after a call that began later", x.op.Name, x.op.Path)
	}
	if r.Op != wire.OpAuth {
		m.conn.lastCall = x.op.Call
	}
	x.sends, x.inflight = x.sends+1, true
	return x
}

func (m *replica) returned(x *call) {
	m.r.Examined(1)
	op := x.op
	x.done, m.pending = true, slices.DeleteFunc(m.pending, func(other *call) bool { return other == x })
	if op.Status != history.OK {
		m.drop(m.watches[op.Call])
	}
	if x == m.closing {
		m.become(client.Closed)
	}
	if why := cmp.Or(m.wrongTime(x), m.wrongResult(x)); why != "" {
		m.find(Results, op.Name+": "+why, op.Call, "its %s of %q returned with status %s (%s), and %s", op.Name, op.Path, op.Status, cmp.Or(op.Error, "no error"), why)
	}
}

// wrongTime says what is wrong with the time at which a call returned, if anything is.
func (m *replica) wrongTime(x *call) string {
	switch op, limit := x.op, x.op.Limit(); {
	case limit > 0 && m.overdue(op.CallAt, limit):
		return "its deadline had passed"
	case x.reply != nil && m.overdue(x.answered.at, 0):
		return "its reply had arrived earlier"
	case x.reply == nil && x.interrupted.seq != 0 && !x.retries() && m.overdue(x.interrupted.at, 0):
		return "its connection had broken earlier"
	case x.body == nil && m.overdue(op.CallAt, 0):
		return "it should have failed at once"
	}
	return ""
}

// wrongResult says what is wrong with the result of a call, if anything is.
func (m *replica) wrongResult(x *call) string {
	op, failure := x.op, x.op.Failure()
	switch {
	case x.want == nil:
		return unless(op.Status == history.Fail && op.Code == wire.BadArguments, "its arguments are invalid")
	case x.reply != nil && failure != history.GaveUp:
		return x.wrongReply()
	case op.Status == history.OK:
		return unless(x == m.closing && m.expired, "no reply had arrived")
	case (op.Status == history.Unknown) != (x.sends > 0 && x.want.Op.IsWrite()):
		return "only a write that was sent has an unknown outcome, and each that got no reply does"
	case failure == history.ConnectionLost:
		return unless(x.interrupted.seq != 0 && !x.retries(), "the call should have waited for the next connection")
	case failure == history.SessionOver:
		dropped := m.expired && x.sends > 0 && x.want.Op.IsWrite() && m.Policy.Retry != client.RetryLossAndExpiry
		return unless(m.closing != nil || m.over() || dropped, "the client has a session, or will open one")
	}
	return unless(failure == history.GaveUp, "no reply had arrived")
}

func unless(ok bool, problem string) string {
	if ok {
		return ""
	}
	return problem
}

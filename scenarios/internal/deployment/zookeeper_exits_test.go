package deployment

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// sessionLog writes the history of a server and its sessions, which have a timeout of 6 s. Times are in seconds.
type sessionLog struct{ history.Log }

const broker, otherBroker = -4, -5

func second(n float64) clock.Instant { return clock.Instant(n * float64(time.Second)) }

func (l *sessionLog) start(at float64) {
	l.Fact(history.Fact{Kind: history.Started, At: second(at), Server: -broker, Client: broker})
	l.Fact(history.Fact{Kind: history.Dialed, At: second(at), Client: broker, Guest: &history.Guest{ZooKeeper: true}})
}

func (l *sessionLog) send(at float64, op history.Op, status history.Status) {
	op.Kind = history.Wire
	l.Return(l.Call(second(at), op), second(at), status, func(*history.Op) {})
}

func (l *sessionLog) connect(client int, id wire.SessionID, at, lastHeard float64, closed bool) {
	detail := &history.Detail{TimeoutMillis: 6000, HeardAt: second(lastHeard), Closed: closed}
	l.send(at, history.Op{Client: client, Name: history.Handshake, Session: id, Detail: detail}, history.OK)
}

func (l *sessionLog) fault(from, until float64) {
	f := &history.Fault{Kind: "cut", At: clock.Span(second(from))}
	l.Fact(history.Fact{Kind: history.FaultOn, At: second(from), Fault: f})
	l.Fact(history.Fact{Kind: history.FaultOff, At: second(until), Fault: f})
}

func (l *sessionLog) end(id wire.SessionID, at float64) {
	l.Fact(history.Fact{Kind: history.SessionClosed, At: second(at), Server: 1, Session: id})
}

func TestOnlyItsOwnLostSessionExplainsAnExit(t *testing.T) {
	for name, c := range map[string]struct {
		before             func(*sessionLog)
		exit               float64
		lost, disconnected bool
	}{
		"no fault": {exit: 9, before: func(l *sessionLog) { l.connect(broker, 1, 0, 1, true) }},
		"an expiry": {exit: 9, lost: true, disconnected: true, before: func(l *sessionLog) {
			l.connect(broker, 1, 0, 8, true)
			l.fault(8, 8)
			l.end(1, 8)
		}},
		"an expiry long ago": {exit: 60, before: func(l *sessionLog) {
			l.connect(broker, 1, 0, 8, true)
			l.fault(8, 8)
			l.end(1, 8)
			l.connect(broker, 2, 9, 59, false)
		}},
		"the expiry of another": {exit: 9, before: func(l *sessionLog) {
			l.connect(broker, 1, 0, 8, false)
			l.connect(otherBroker, 2, 0, 8, true)
			l.fault(8, 8)
			l.end(2, 8)
		}},
		"its own close": {exit: 9, disconnected: true, before: func(l *sessionLog) {
			l.connect(broker, 1, 0, 8, true)
			l.fault(7, 7)
			l.send(8, history.Op{Client: broker, Name: wire.OpCloseSession.String(), Session: 1}, history.OK)
			l.end(1, 8)
		}},
		"a long silence": {exit: 9, lost: true, before: func(l *sessionLog) {
			l.connect(broker, 1, 0, 4, false)
			l.fault(4, 9)
		}},
		"a lost request": {exit: 9, disconnected: true, before: func(l *sessionLog) {
			l.connect(broker, 1, 0, 8, true)
			l.fault(8, 8)
			l.send(8, history.Op{Client: broker, Name: "create", Session: 1}, history.Unknown)
		}},
		"a lost request during its start": {exit: 0.5, lost: true, disconnected: true, before: func(l *sessionLog) {
			l.connect(broker, 1, 0, 0.2, true)
			l.fault(0.3, 0.3)
			l.send(0.3, history.Op{Client: broker, Name: "create", Session: 1}, history.Unknown)
		}},
		"no session": {exit: 9, lost: true, before: func(l *sessionLog) { l.fault(0, 9) }},
		"the session of its predecessor": {exit: 4, lost: true, before: func(l *sessionLog) {
			l.connect(broker, 1, 0, 1, true)
			l.fault(1, 2)
			l.start(3)
			l.connect(broker, 2, 3, 4, false)
		}},
	} {
		t.Run(name, func(t *testing.T) {
			var l sessionLog
			l.start(0)
			c.before(&l)
			lost, disconnected := sessionTrouble(&l.Log, broker, second(c.exit))
			assert.Equal(t, [2]bool{c.lost, c.disconnected}, [2]bool{lost, disconnected})
		})
	}
}

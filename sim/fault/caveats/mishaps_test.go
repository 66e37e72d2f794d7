package caveats

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

func TestMishapsAreFaultsWithTheEffectsThatClientsSaw(t *testing.T) {
	const sec = clock.Instant(time.Second)
	o := Observer{Log: &history.Log{}}
	send := func(client int, at clock.Instant, code wire.OpCode, status history.Status) {
		class, _ := o.Classes.Of(client, &wire.Request{Op: code, Path: "/job"})
		o.sent = append(o.sent, classified{history.Handle(len(o.Log.Ops)), class})
		o.Log.Ops = append(o.Log.Ops, history.Op{Client: client, Session: wire.SessionID(client), CallAt: at, ReturnAt: at, Status: status})
	}
	send(1, sec, wire.OpGetData, history.OK)
	send(2, sec, wire.OpCreate, history.OK)
	assert.Empty(t, o.Mishaps(0))

	send(1, 2*sec, wire.OpGetData, history.Unknown)
	send(1, 3*sec, wire.OpDelete, history.Unknown)
	o.Log.Facts = []history.Fact{{Kind: history.SessionExpired, Session: 2, At: sec + 1}, {Kind: history.SessionExpired, Session: 1, At: 8 * sec}}
	var faults []string
	for _, m := range o.Mishaps(0) {
		faults = append(faults, m.Fault.String())
	}
	assert.Equal(t, []string{
		"at 1.95s on request [getData:/job] 1 reset it",
		"at 0s on replying [delete:/job] 1 reset it",
		"at 0s on request [delete:/job] 1 reset it",
		"at 0s on reply [create:/job] 1 expire it",
		"at 8s expire client 1",
	}, faults)

	reads, _ := o.Timetable(sec).Of(Unguarded("getData:/*"))
	assert.Equal(t, Sent{Class: "getData:/job", Times: []clock.Span{0, clock.Span(sec)}}, reads)
	_, named := o.Timetable(sec).Of(Reaction)
	assert.False(t, named)
}

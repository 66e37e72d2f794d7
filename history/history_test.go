package history_test

import (
	"bytes"
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// recipe is an operation of a client's own code.
func recipe(client int, k history.Kind, call, ret uint64, s history.Status) history.Op {
	return history.Op{Client: client, Kind: k, Call: call, Return: ret, Status: s}
}

func TestValidate(t *testing.T) {
	cases := []struct {
		name string
		ops  []history.Op
		want string // part of the error; empty: valid
	}{
		{"nothing", nil, ""},
		{"one after the other", []history.Op{recipe(1, history.Acquire, 1, 2, history.OK), recipe(1, history.Release, 3, 4, history.OK)}, ""},
		{"clients overlap each other", []history.Op{recipe(1, history.Acquire, 1, 4, history.OK), recipe(2, history.Acquire, 2, 3, history.Fail)}, ""},
		{"the last operation is pending", []history.Op{recipe(1, history.Acquire, 1, 2, history.OK), recipe(1, history.Release, 3, 0, history.Pending)}, ""},
		{"wire requests are pipelined", []history.Op{recipe(1, history.Wire, 1, 4, history.OK), recipe(1, history.Wire, 2, 3, history.OK)}, ""},
		{"wire requests lie within a recipe's operation", []history.Op{recipe(1, history.Acquire, 1, 4, history.OK), recipe(1, history.Wire, 2, 3, history.OK)}, ""},
		{"a note lies within a recipe's operation", []history.Op{recipe(1, history.Acquire, 1, 4, history.OK), recipe(1, history.Note, 2, 3, history.OK)}, ""},
		{"an unknown result", []history.Op{recipe(1, history.Acquire, 1, 2, history.Unknown)}, ""},

		{"never called", []history.Op{recipe(1, history.Wire, 0, 2, history.OK)},
			"operation 0 (wire of client 1) returns at 2 before its call at 0"},
		{"returns before its call", []history.Op{recipe(1, history.Acquire, 1, 2, history.OK), recipe(2, history.Acquire, 5, 3, history.OK)},
			"operation 1 (acquire of client 2) returns at 3 before its call at 5"},
		{"returned without a status", []history.Op{recipe(1, history.Wire, 1, 2, history.Pending)},
			"operation 0 (wire of client 1) returned without a status"},
		{"a status without a return", []history.Op{recipe(1, history.Release, 1, 0, history.Fail)},
			"operation 0 (release of client 1) is fail but never returned"},
		{"two at once", []history.Op{recipe(1, history.Acquire, 1, 4, history.OK), recipe(1, history.EffectRead, 3, 5, history.OK)},
			"operation 1 (effect.read of client 1) is called at 3 and overlaps that client's acquire (call 1, return 4)"},
		{"one after a pending one", []history.Op{recipe(1, history.Acquire, 1, 0, history.Pending), recipe(1, history.Release, 2, 3, history.OK)},
			"operation 1 (release of client 1) is called at 2 and overlaps that client's acquire (call 1, return 0)"},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			err := (&history.Log{Ops: c.ops}).Validate()
			if c.want == "" {
				require.NoError(t, err)
				return
			}
			require.EqualError(t, err, "history: "+c.want)
		})
	}
}

func TestLives(t *testing.T) {
	dies := func(client int, at uint64) history.Fact {
		return history.Fact{Kind: history.ClientStopped, Client: client, Seq: at}
	}
	pending, next := recipe(1, history.Acquire, 1, 0, history.Pending), recipe(1, history.Acquire, 5, 6, history.OK)
	for name, c := range map[string]struct {
		facts []history.Fact
		ops   []history.Op
		want  string
	}{
		"a next life begins anew": {[]history.Fact{dies(1, 3)}, []history.Op{pending, next}, ""},
		"somebody else died": {[]history.Fact{dies(2, 3)}, []history.Op{pending, next},
			"operation 1 (acquire of client 1) is called at 5 and overlaps that client's acquire (call 1, return 0)"},
		"it died before": {[]history.Fact{dies(1, 0)}, []history.Op{pending, next},
			"operation 1 (acquire of client 1) is called at 5 and overlaps that client's acquire (call 1, return 0)"},
		"it died later": {[]history.Fact{dies(1, 7)}, []history.Op{pending, next},
			"operation 1 (acquire of client 1) is called at 5 and overlaps that client's acquire (call 1, return 0)"},
		"the dead are told nothing": {[]history.Fact{dies(1, 3)}, []history.Op{recipe(1, history.Wire, 1, 4, history.OK)},
			"operation 0 (wire of client 1) is called at 1 and returns at 4, but the client died between"},
	} {
		t.Run(name, func(t *testing.T) {
			err := (&history.Log{Ops: c.ops, Facts: c.facts}).Validate()
			if c.want == "" {
				require.NoError(t, err)
				return
			}
			require.EqualError(t, err, "history: "+c.want)
		})
	}
}

func TestHowLongNobodyHadATurn(t *testing.T) {
	at := func(s int) clock.Instant { return clock.Instant(time.Duration(s) * time.Second) }
	turn := func(kind history.Kind, status history.Status, end int) history.Op {
		return history.Op{Client: 1, Kind: kind, Status: status, Call: 1, Return: 2, ReturnAt: at(end)}
	}
	job := func(assignment int64, end int) history.Op {
		op := turn(history.Recipe, history.OK, end)
		op.Name, op.Token = history.Job, assignment
		return op
	}
	for _, c := range []struct {
		name  string
		ops   []history.Op
		facts []history.Fact
		want  time.Duration
	}{
		{"nobody ever", nil, nil, 20 * time.Second},
		{"somebody got something, and gave it back", []history.Op{turn(history.Acquire, history.OK, 14), turn(history.Release, history.Unknown, 21)}, nil, 9 * time.Second},
		{"before and after", []history.Op{turn(history.Release, history.OK, 3), turn(history.Release, history.OK, 40)}, nil, 20 * time.Second},
		{"somebody got nothing", []history.Op{turn(history.Acquire, history.Fail, 14)}, nil, 20 * time.Second},
		{"somebody looked", []history.Op{turn(history.Recipe, history.OK, 14)}, nil, 20 * time.Second},
		{"a worker ended two jobs", []history.Op{job(1, 16), job(2, 22)}, nil, 8 * time.Second},
		{"a worker repeated one job", []history.Op{job(1, 16), job(1, 22)}, nil, 14 * time.Second},
		{"somebody was done", nil, []history.Fact{{Kind: history.ClientDone, At: at(15)}}, 15 * time.Second},
		{"somebody was killed", nil, []history.Fact{{Kind: history.ClientStopped, At: at(15)}}, 20 * time.Second},
	} {
		l := history.Log{Ops: c.ops, Facts: c.facts}
		require.Equal(t, c.want, l.Quiet(at(10), at(30)), c.name)
	}
}

// The clock of the world counts for more than what a client believes.
func TestTheLogsClock(t *testing.T) {
	now := clock.Instant(100)
	l := history.Log{Clock: func() clock.Instant { return now }}
	h := l.Call(7, history.Op{Client: 1, Kind: history.Acquire})
	now = 200
	l.Return(h, 8, history.OK, nil)
	require.Equal(t, []clock.Instant{100, 200}, []clock.Instant{l.Ops[0].CallAt, l.Ops[0].ReturnAt})
}

// A story told through the methods: positions count calls, returns and facts alike.
func TestPositionsAreOneOrder(t *testing.T) {
	var l history.Log
	h := l.Call(10, history.Op{Client: 1, Kind: history.Acquire, Name: "/lock"})
	l.Fact(history.Fact{At: 15, Server: 2, Kind: history.Applied, Zxid: 7})
	l.Return(h, 20, history.OK, func(op *history.Op) { op.Token = 7 })
	l.Call(30, history.Op{Client: 1, Kind: history.Release, Name: "/lock"})

	require.Equal(t, []history.Op{
		{Client: 1, Kind: history.Acquire, Name: "/lock", Status: history.OK, Call: 1, Return: 3, CallAt: 10, ReturnAt: 20, Token: 7},
		{Client: 1, Kind: history.Release, Name: "/lock", Call: 4, CallAt: 30},
	}, l.Ops)
	require.Equal(t, []history.Fact{{Seq: 2, At: 15, Server: 2, Kind: history.Applied, Zxid: 7}}, l.Facts)
	require.Equal(t, uint64(5), l.Next())
	require.NoError(t, l.Validate())
}

func TestAnOperationReturnsOnce(t *testing.T) {
	var l history.Log
	h := l.Call(1, history.Op{Client: 3, Kind: history.Wire})
	l.Return(h, 2, history.Unknown, nil)
	require.PanicsWithValue(t, "history: operation 0 of client 3 returned twice", func() { l.Return(h, 3, history.OK, nil) })
}

func TestSortedIsInTheOrderOfCallsAndStaysAsItIs(t *testing.T) {
	late := recipe(2, history.Acquire, 1, 4, history.OK)
	early := recipe(1, history.Acquire, 2, 3, history.OK)
	l := &history.Log{Ops: []history.Op{early, late}, Facts: []history.Fact{{Seq: 5, Kind: history.Healed}}}
	s := l.Sorted()
	require.Equal(t, []history.Op{late, early}, s.Ops)
	require.Equal(t, l.Facts, s.Facts)
	require.Equal(t, []history.Op{early, late}, l.Ops, "the log itself is as it was")

	l.Ops[1].Return = 9
	l.Fact(history.Fact{Kind: history.Started})
	s.Facts = append(s.Facts, history.Fact{Kind: history.Stopped})
	require.Equal(t, late, s.Ops[0], "what goes on in the log is not seen")
	require.Equal(t, history.Started, l.Facts[1].Kind, "nor the other way round")
}

// Whatever is recorded reads back the same, and a log read back can be continued.
func TestJSONRoundTrip(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		want := drawLog(t)
		b, err := json.Marshal(want)
		require.NoError(t, err)
		var got history.Log
		require.NoError(t, json.Unmarshal(b, &got))
		require.Equal(t, want, &got)
		require.Equal(t, want.Next(), got.Next(), "positions go on after the last")
	})
}

func drawLog(t *rapid.T) *history.Log {
	var l history.Log
	for range rapid.IntRange(0, 12).Draw(t, "entries") {
		switch rapid.IntRange(0, 2).Draw(t, "entry") {
		case 0:
			l.Fact(drawFact(t))
		case 1:
			l.Call(drawInstant(t), drawOp(t))
		case 2:
			s := rapid.SampledFrom([]history.Status{history.OK, history.Fail, history.Unknown}).Draw(t, "status")
			l.Return(l.Call(drawInstant(t), drawOp(t)), drawInstant(t), s, nil)
		}
	}
	return &l
}

func drawInstant(t *rapid.T) clock.Instant { return clock.Instant(rapid.Int64Min(0).Draw(t, "at")) }

func drawOp(t *rapid.T) history.Op {
	return history.Op{
		Client:  rapid.IntRange(1, 9).Draw(t, "client"),
		Kind:    history.Kind(rapid.SampledFrom([]string{"wire", "acquire", "effect.write", "note"}).Draw(t, "kind")),
		Name:    rapid.String().Draw(t, "name"),
		Session: wire.SessionID(rapid.Int64().Draw(t, "session")),
		Xid:     rapid.Int32().Draw(t, "xid"),
		Path:    wire.Path(rapid.String().Draw(t, "path")),
		Zxid:    wire.Zxid(rapid.Int64().Draw(t, "zxid")),
		Code:    wire.Code(rapid.Int32().Draw(t, "code")),
		Token:   rapid.Int64().Draw(t, "token"),
		Fenced:  rapid.Bool().Draw(t, "fenced"),
		Value:   rapid.Int64().Draw(t, "value"),
		Version: rapid.Int64().Draw(t, "version"),
		Error:   rapid.String().Draw(t, "error"),
	}
}

func drawFact(t *rapid.T) history.Fact {
	return history.Fact{
		At:      drawInstant(t),
		Server:  rapid.IntRange(0, 5).Draw(t, "server"),
		Kind:    rapid.SampledFrom([]history.FactKind{history.Applied, history.Restored, history.Healed}).Draw(t, "kind"),
		Epoch:   wire.Epoch(rapid.Int64().Draw(t, "epoch")),
		Zxid:    wire.Zxid(rapid.Int64().Draw(t, "zxid")),
		Hash:    rapid.Uint64().Draw(t, "hash"),
		Session: wire.SessionID(rapid.Int64().Draw(t, "session")),
		Note:    rapid.String().Draw(t, "note"),
	}
}

func TestJSONThatIsNoLog(t *testing.T) {
	var l history.Log
	require.ErrorContains(t, json.Unmarshal([]byte(`{"Ops": 1}`), &l), "history: ")
}

// A call whose outcome is unknown may take effect at any time: whoever made it may still be
// making it, and what its process does next is done by somebody else.
func TestProcessesOfOneClient(t *testing.T) {
	call := func(process int, from, to uint64, s history.Status) history.Op {
		return history.Op{Client: 1, Process: process, Kind: history.Call, Call: from, Return: to, Status: s}
	}
	for _, c := range []struct {
		ops  []history.Op
		want string
	}{
		{[]history.Op{call(1, 1, 4, history.OK), call(2, 2, 5, history.Unknown), call(1, 6, 7, history.Fail), call(3, 8, 9, history.OK)}, ""},
		{[]history.Op{call(1, 1, 4, history.OK), call(1, 2, 3, history.OK)},
			"history: operation 1 (call of client 1, process 1) is called at 2 and overlaps that client's call (call 1, return 4)"},
		{[]history.Op{call(1, 1, 2, history.Unknown), call(1, 3, 4, history.OK)},
			"history: operation 1 (call of client 1, process 1) is called at 3 by a process that does not know whether its call at 1 is over"},
		{[]history.Op{call(1, 1, 0, history.Pending), call(1, 3, 4, history.OK)},
			"history: operation 1 (call of client 1, process 1) is called at 3 by a process that does not know whether its call at 1 is over"},
	} {
		err := (&history.Log{Ops: c.ops}).Validate()
		if c.want == "" {
			require.NoError(t, err)
		} else {
			require.EqualError(t, err, c.want)
		}
	}
}

func TestLinesAreReadBack(t *testing.T) {
	l := &history.Log{}
	h := l.Call(1, history.Op{Client: 1, Process: 1, Kind: history.Call, Name: "create", Path: "/a"})
	l.Fact(history.Fact{Server: 1, Kind: history.Applied, Zxid: 7})
	l.Frame(2, history.Frame{Client: 1, Conn: 1, Way: history.Got, Bytes: []byte{1, 2, 3}})
	l.Return(h, 3, history.OK, func(op *history.Op) { op.Zxid, op.Xid, op.Tries = 7, 1, 1 })
	var b bytes.Buffer
	require.NoError(t, l.WriteLines(&b))
	require.Equal(t, `{"op":{"client":1,"process":1,"kind":"call","name":"create","status":"ok","call":1,"return":4,"call_at":1,"return_at":3,"xid":1,"path":"/a","zxid":7,"tries":1}}
{"fact":{"seq":2,"at":0,"server":1,"kind":"applied","zxid":7}}
{"frame":{"seq":3,"at":2,"client":1,"conn":1,"server":0,"way":"got","bytes":"AQID"}}
`, b.String())
	again, err := history.ReadLines(bytes.NewReader(b.Bytes()))
	require.NoError(t, err)
	require.Equal(t, l.Ops, again.Ops)
	require.Equal(t, l.Facts, again.Facts)
	require.Equal(t, l.Frames, again.Frames)
	require.EqualValues(t, 5, again.Next(), "positions go on")
}

func TestLinesThatAreNoHistory(t *testing.T) {
	for text, want := range map[string]string{
		"{}":                        "history: line 1: it must be one of op, fact, frame, disk, exchange, initial and end",
		`{"op":{"client":1},"x":1}`: `history: line 1, x: there is no such field; there are op, fact, frame, end, initial, disk, exchange, half_open, annotations`,
		"{\"fact\":{\"seq\":1}}\n{": "history: line 2: unexpected end of JSON input",
		`{"op":{"client":1,"kind":"call","call":5,"return":3,"status":"ok"}}`: "history: line 1: call of client 1 returns at 3 before its call at 5",
	} {
		_, err := history.ReadLines(strings.NewReader(text))
		require.EqualError(t, err, want)
	}
}

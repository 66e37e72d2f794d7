package witness_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/witness"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// traffic is the history of one guest, which records only its requests, and of the servers that apply them.
type traffic struct {
	log  history.Log
	now  clock.Instant
	zxid wire.Zxid
}

func (h *traffic) send(op wire.OpCode, xid int32, path wire.Path) history.Handle {
	return h.log.Call(h.now, history.Op{Client: 1, Kind: history.Wire, Name: op.String(), Session: 7, Xid: xid, Path: path})
}

func (h *traffic) apply(op wire.OpCode, xid int32, path wire.Path, via int) {
	h.zxid++
	h.log.Fact(history.Fact{Kind: history.Applied, At: h.now, Server: 1, Zxid: h.zxid, Session: 7, Xid: xid, Op: op, Via: via})
	if path != "" {
		h.log.Fact(history.Fact{Kind: history.NodeChanged, At: h.now, Server: 1, Zxid: h.zxid, Path: path, Guest: &history.Guest{}})
	}
}

func (h *traffic) answered(op wire.OpCode, xid int32, path wire.Path) {
	call := h.send(op, xid, path)
	h.apply(op, xid, path, 1)
	h.log.Return(call, h.now, history.OK, func(op *history.Op) { op.Zxid = h.zxid })
}

func (h *traffic) unanswered(op wire.OpCode, xid int32, path wire.Path) {
	h.log.Return(h.send(op, xid, path), h.now, history.Unknown, nil)
}

func (h *traffic) requires(t *testing.T, want ...string) {
	t.Helper()
	check := witness.New(witness.Config{SessionTimeout: 4 * time.Second}).Check(&h.log)
	var got []string
	for _, f := range check.Findings {
		got = append(got, f.Signature)
	}
	require.Equal(t, want, got)
	require.NotEqual(t, outcome.Unknown, check.Verdict, check.Reason)
}

func TestXidsMayStartAgainOnEachConnection(t *testing.T) {
	for _, first := range []int32{0, 1} {
		h := &traffic{}
		h.answered(wire.OpCreate, first, "/a")
		h.unanswered(wire.OpCreate, first+1, "/never")
		h.unanswered(wire.OpDelete, first, "/a")
		h.apply(wire.OpDelete, first, "/a", 2)
		h.unanswered(wire.OpCreate, first+1, "/b")
		h.apply(wire.OpCreate, first+1, "/b", 3)
		h.answered(wire.OpCreate, first, "/a")
		h.answered(wire.OpDelete, first+1, "/b")
		h.answered(wire.OpCreate, first+2, "/never")
		h.requires(t)

		h.answered(wire.OpCreate, first, "/a")
		h.requires(t, witness.LegalAnswer+": create ok")
	}
}

func TestARequestWithAReusedXidIsStillAppliedOnlyOnce(t *testing.T) {
	h := &traffic{}
	h.answered(wire.OpCreate, 1, "/a")
	h.answered(wire.OpSetData, 1, "/a")
	h.apply(wire.OpSetData, 1, "/a", 1)
	h.requires(t, witness.AtMostOnce+": two transactions")
}

func TestAWriteOfAnOldConnectionMustNotOvertakeANewOne(t *testing.T) {
	h := &traffic{}
	h.unanswered(wire.OpCreate, 9, "/old")
	h.answered(wire.OpCreate, 1, "/new")
	h.apply(wire.OpCreate, 9, "/old", 2)
	h.requires(t, witness.MovedRefused+": served")
}

func TestALostMultiMayHaveChangedAnyNode(t *testing.T) {
	h := &traffic{}
	h.answered(wire.OpCreate, 1, "/a")
	h.unanswered(wire.OpMulti, 2, "")
	h.zxid++
	h.answered(wire.OpCreate, 3, "/a/made-by-it/child")
	h.log.Facts = nil
	require.Empty(t, witness.New(witness.Config{}).Check(&h.log).Findings)
}

func TestANewLeaderGivesEachSessionAWholeTimeout(t *testing.T) {
	expiresAfter := func(leading time.Duration) *traffic {
		h := &traffic{}
		h.answered(wire.OpCreate, 1, "/a")
		h.now = clock.Instant(time.Minute)
		h.log.Fact(history.Fact{Kind: history.Role, At: h.now, Server: 1, Role: history.Leading})
		h.now = h.now.Add(leading)
		h.log.Fact(history.Fact{Kind: history.SessionExpired, At: h.now, Server: 1, Session: 7})
		h.apply(wire.OpCloseSession, 0, "", 0)
		return h
	}
	expiresAfter(4 * time.Second).requires(t)
	expiresAfter(3*time.Second).requires(t, witness.NoEarlyEnd+": after an election")
}

func TestEachSessionHasTheTimeoutOfItsHandshake(t *testing.T) {
	expiresAfter := func(granted, silence time.Duration) *traffic {
		h := &traffic{}
		hello := history.Op{Client: 1, Kind: history.Wire, Name: history.Handshake, Session: 7, Detail: &history.Detail{TimeoutMillis: granted.Milliseconds()}}
		h.log.Return(h.log.Call(0, hello), 0, history.OK, nil)
		h.answered(wire.OpCreate, 1, "/a")
		h.now = clock.Instant(silence)
		h.log.Fact(history.Fact{Kind: history.SessionExpired, At: h.now, Server: 1, Session: 7})
		h.apply(wire.OpCloseSession, 0, "", 0)
		return h
	}
	expiresAfter(time.Second, 2*time.Second).requires(t)
	expiresAfter(10*time.Second, 6*time.Second).requires(t, witness.NoEarlyEnd+": heard of")
}

func TestALostHandshakeMayHaveGrantedTheLimitOfAnotherServer(t *testing.T) {
	expiresAfter := func(otherLimit, silence time.Duration) *traffic {
		h := &traffic{}
		h.log.Initial = &history.Initial{MaxSessions: []clock.Span{clock.Span(otherLimit), clock.Span(8 * time.Second)}}
		hello := history.Op{Client: 1, Kind: history.Wire, Name: history.Handshake, Session: 7}
		h.log.Return(h.log.Call(0, hello), 0, history.OK, func(op *history.Op) { op.Detail = &history.Detail{TimeoutMillis: 8000} })
		h.answered(wire.OpCreate, 1, "/a")
		h.log.Call(h.now, hello)
		h.now = clock.Instant(silence)
		h.log.Fact(history.Fact{Kind: history.SessionExpired, At: h.now, Server: 1, Session: 7})
		h.apply(wire.OpCloseSession, 0, "", 0)
		return h
	}
	expiresAfter(4*time.Second, 5*time.Second).requires(t)
	expiresAfter(4*time.Second, 3*time.Second).requires(t, witness.NoEarlyEnd+": heard of")
	expiresAfter(8*time.Second, 5*time.Second).requires(t, witness.NoEarlyEnd+": heard of")
}

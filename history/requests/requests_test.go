package requests_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/requests"
	"github.com/zoobreak/zoobreak/wire"
)

func TestWhichRequestBecameATransaction(t *testing.T) {
	type sent struct {
		op    wire.OpCode
		path  wire.Path
		reply wire.Zxid // 0: none
	}
	const none, zxid = -1, 5
	for name, c := range map[string]struct {
		xid     int32
		sent    []sent
		op      wire.OpCode
		code    wire.Code
		changed wire.Path
		want    int
	}{
		"the only one":             {1, []sent{{wire.OpDelete, "/a", 0}}, wire.OpDelete, wire.OK, "/a", 0},
		"the reply decides":        {1, []sent{{wire.OpSetData, "/a", 0}, {wire.OpSetData, "/a", zxid}}, wire.OpSetData, wire.OK, "/a", 1},
		"not one answered already": {1, []sent{{wire.OpSetData, "/a", 2}, {wire.OpSetData, "/a", 0}}, wire.OpSetData, wire.OK, "/a", 1},
		"the operation decides":    {1, []sent{{wire.OpDelete, "/a", 0}, {wire.OpCreateContainer, "/a", 0}}, wire.OpCreate, wire.OK, "/a", 1},
		"the path decides":         {1, []sent{{wire.OpCreate, "/a", 0}, {wire.OpCreate, "/a1", 0}}, wire.OpCreate, wire.OK, "/a1", 1},
		"a sequential name":        {1, []sent{{wire.OpCreate, "/a/m-", 0}, {wire.OpCreate, "/a/n-", 0}}, wire.OpCreate, wire.OK, "/a/n-0000000003", 1},
		"the first of equal ones":  {1, []sent{{wire.OpDelete, "/a", 0}, {wire.OpDelete, "/a", 0}}, wire.OpDelete, wire.OK, "/a", 0},
		"a refusal of either":      {1, []sent{{wire.OpDelete, "/a", 0}, {wire.OpDelete, "/b", 0}}, wire.OpError, wire.NoNode, "", none},
		"a client's xid 0":         {0, []sent{{wire.OpCreate, "/a", 0}}, wire.OpCreate, wire.OK, "/a", 0},
		"an expiry is no request":  {0, []sent{{wire.OpCreate, "/a", 0}}, wire.OpCloseSession, wire.OK, "/a", none},
	} {
		l := &history.Log{}
		for _, s := range c.sent {
			h := l.Call(0, history.Op{Client: 1, Kind: history.Wire, Name: s.op.String(), Session: 7, Xid: c.xid, Path: s.path})
			if s.reply != 0 {
				l.Return(h, 0, history.OK, func(op *history.Op) { op.Zxid = s.reply })
			}
		}
		l.Fact(history.Fact{Kind: history.Applied, Server: 1, Zxid: zxid, Session: 7, Xid: c.xid, Op: c.op, Code: c.code})
		if c.changed != "" {
			l.Fact(history.Fact{Kind: history.NodeChanged, Server: 1, Zxid: zxid, Path: c.changed})
		}
		x := requests.NewIndex(l)
		got := x.Behind(&l.Facts[0])
		if c.want == none {
			require.Zero(t, got, name)
			continue
		}
		require.Equal(t, x.Of(&l.Ops[c.want]), got, name)
		require.Same(t, &l.Ops[c.want], x.Request(got), name)
	}
}

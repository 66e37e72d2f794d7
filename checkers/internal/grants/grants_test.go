package grants

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// A session's end can free the lock only until the next grant has returned. Steps without an end make the search explode.
func TestTheEndOfASessionMattersUntilTheNextGrant(t *testing.T) {
	l := &history.Log{}
	acquire := func(client int) {
		op := history.Op{Kind: history.Acquire, Name: "/lock", Client: client, Session: wire.SessionID(client), Token: int64(client)}
		l.Return(l.Call(0, op), 0, history.OK, nil)
	}
	acquire(1)
	l.Fact(history.Fact{Kind: history.SessionClosing, Server: 1, Session: 1})
	acquire(2)
	acquire(3)
	steps := Lock().Objects(l, nil)[0].Steps
	require.Len(t, steps, 4)
	require.Nil(t, steps[3].Op)
	require.Equal(t, l.Ops[1].Return, steps[3].Return)
}

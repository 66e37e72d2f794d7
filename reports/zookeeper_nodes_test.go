package reports

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

func TestAChangeNamesTheClientThatAsked(t *testing.T) {
	for op, want := range map[wire.OpCode]string{wire.OpDelete: ", for client B", wire.OpCloseSession: ", as the session of client B ends"} {
		s := &script{}
		s.op(acquire(clientB, sessionB, 1))
		s.fact(history.Fact{Server: 1, Kind: history.Applied, Zxid: 7, Session: sessionB, Op: op})
		deleted := s.fact(history.Fact{Server: 1, Kind: history.NodeDeleted, Zxid: 7, Path: "/x"})
		require.Contains(t, sentences(Story(about(&s.log, deleted))), "server 1 deletes /x zxid 0x7"+want)
	}
}

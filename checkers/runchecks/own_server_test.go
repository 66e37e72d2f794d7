package runchecks

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
)

func TestEnsembleUnused(t *testing.T) {
	dial := func(address string, zooKeeper bool) history.Fact {
		return history.Fact{Kind: history.Dialed, Client: 1, Guest: &history.Guest{Address: address, ZooKeeper: zooKeeper}}
	}
	embedded, ensemble := dial("127.0.0.1:40123", false), dial("10.0.0.1:2181", true)
	require.Len(t, EnsembleUnused([]history.Fact{embedded}), 1)
	require.Len(t, EnsembleUnused([]history.Fact{dial("[::1]:2181", true)}), 1)
	require.Empty(t, EnsembleUnused([]history.Fact{embedded, ensemble}))
	require.Empty(t, EnsembleUnused(nil), "a program may need no service")
}

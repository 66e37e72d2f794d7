package clienttest_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/client/record"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/testkit/clienttest"
	"github.com/zoobreak/zoobreak/internal/testkit/simstage"
)

func TestNativeInTheSimulatorWithOneServer(t *testing.T) {
	clienttest.Run(t, nil, func(t *testing.T) clienttest.World { return simstage.Start(t, 1) })
}

// Whoever is recorded does what it does unrecorded, and what comes of it is a history.
func TestNativeRecorded(t *testing.T) {
	clienttest.Run(t, nil, func(t *testing.T) clienttest.World {
		log := &history.Log{}
		book := record.NewBook(log, 1, 0)
		w := simstage.Start(t, 1)
		t.Cleanup(func() {
			require.NoError(t, log.Validate())
			require.NotEmpty(t, log.Ops)
			for _, op := range log.Ops {
				require.NotEqual(t, history.Pending, op.Status, "%+v", op)
			}
		})
		open := w.Open
		w.Open = func(o clienttest.Options) (client.Client, clienttest.Edge) {
			c, edge := open(o)
			return record.New(c, book), edge
		}
		return w
	})
}

func TestNativeInTheSimulatorWithThreeServers(t *testing.T) {
	clienttest.Run(t, nil, func(t *testing.T) clienttest.World { return simstage.Start(t, 3) })
}

package simnet_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/net/simnet"
)

func TestAResetReportsTheWriteThatItCutsShort(t *testing.T) {
	const message = "0123456789"
	partial := 0
	for seed := range uint64(60) {
		w := build(seed)
		w.net.Mix(50)
		reported := 0
		w.net.Partial = func(_, _ *simnet.Host, arrived, size int) {
			require.Equal(t, len(message), size)
			reported = arrived
			partial++
		}
		r := &reader{party: w.server}
		w.server.h.Run(r)
		w.server.h.Listen(1)
		c := w.client.h.Dial("b:1")
		require.NoError(t, w.k.Run(50*ms))
		w.client.h.Send(c, []byte(message))
		w.client.h.Send(c, []byte(message))
		w.net.Reset(w.client.h, w.server.h)
		require.NoError(t, w.k.Run(500*ms))
		require.Equal(t, len(r.got)%len(message), reported, seed)
	}
	require.Positive(t, partial)
}

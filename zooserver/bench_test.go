package zooserver_test

import (
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/zooserver"
)

// What a test waits for until its client has made its first node.
func BenchmarkFirstNode(b *testing.B) {
	for name, options := range worlds {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				z, err := zooserver.Open(options...)
				require.NoError(b, err)
				c, _, err := zk.Connect(z.Addrs(), time.Minute, zk.WithDialer(z.Dial), zk.WithLogger(quiet{}))
				require.NoError(b, err)
				_, err = c.Create("/a", nil, 0, zk.WorldACL(zk.PermAll))
				require.NoError(b, err)
				b.StopTimer()
				c.Close()
				require.NoError(b, z.Close())
				b.StartTimer()
			}
		})
	}
}

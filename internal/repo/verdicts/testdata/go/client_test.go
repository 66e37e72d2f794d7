package puppet

import (
	"sync/atomic"
	"time"

	"github.com/go-zookeeper/zk"

	"github.com/zoobreak/zoobreak/zootest"
)

// client is a connection that a timer and the puppet may close at the same time.
type client struct {
	*zk.Conn
	closing atomic.Bool
	closed  chan struct{}
}

func connect(p *zootest.Process, session time.Duration) (*client, error) {
	conn, _, err := zk.Connect(p.Servers(), session, zk.WithDialer(p.Dial), zk.WithLogger(p))
	if err != nil {
		return nil, err
	}
	return &client{Conn: conn, closed: make(chan struct{})}, nil
}

// Close lets a second caller wait on a channel. In the library it would wait for a mutex, and in tier A no time passes then.
func (c *client) Close() {
	if c.closing.CompareAndSwap(false, true) {
		c.Conn.Close()
		close(c.closed)
	}
	<-c.closed
}

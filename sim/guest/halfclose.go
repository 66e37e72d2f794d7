package guest

import (
	stdnet "net"

	"github.com/zoobreak/zoobreak/net"
)

// CloseWrite is that of a *net.TCPConn: the peer reads end of file after all that was written, and
// can still answer.
func (c *Conn) CloseWrite() error {
	was, err := c.shutDirection(&c.mute)
	if err == nil && !was {
		c.p.b.inbox.post(c.p, c.id, func() { c.p.spec.Host.CloseWrite(c.conn) })
	}
	return err
}

// CloseRead is that of a *net.TCPConn on Linux: Read returns end of file instead of waiting, and the
// peer notices nothing.
func (c *Conn) CloseRead() error {
	_, err := c.shutDirection(&c.drain)
	return err
}

// shutDirection sets c.mute or c.drain, and returns what it was.
func (c *Conn) shutDirection(flag *bool) (was bool, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed {
		return false, c.failure("close", stdnet.ErrClosed)
	}
	was, *flag = *flag, true
	c.changed.Broadcast()
	return was, nil
}

// PeerClosedWrite implements simnet.HalfCloser.
func (o owner) PeerClosedWrite(id net.Conn) {
	for _, c := range o.p.open {
		if c.conn == id {
			c.CloseRead() // fails only if the program has closed the connection
		}
	}
}

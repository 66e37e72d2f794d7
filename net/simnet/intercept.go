package simnet

import (
	"github.com/zoobreak/zoobreak/net"
)

// interceptor takes the writes of both ends of a connection, and sends them when it chooses. It is an alias, so that other
// packages can spell it.
type interceptor = interface {
	// Write reports what Host.Send does: whether the window has room.
	Write(fromDialer bool, b []byte) bool
}

// interceptorOf returns the interceptor of a connection, or nil. The hook is asked once, at the first write.
func (n *Net) interceptorOf(c *connection) interceptor {
	if intercept := n.Intercept; intercept != nil && !c.offered {
		dialer, listener := &c.ends[0], &c.ends[1]
		c.offered = true
		c.interceptor = intercept(dialer.host.name, listener.host.name, c.port, sender(dialer, listener))
	}
	return c.interceptor
}

// sender returns the function with which an interceptor sends. Ends are reused, so it finds them by their ids, and does nothing
// once they are closed. The listener's end has its id when it has answered the SYN, which is before any write.
func sender(dialer, listener *end) func(fromDialer bool, b []byte) bool {
	hosts, ids := [2]*Host{dialer.host, listener.host}, [2]net.Conn{dialer.id, listener.id}
	return func(fromDialer bool, b []byte) bool {
		if fromDialer {
			return hosts[0].send(hosts[0].end(ids[0]), b)
		}
		return hosts[1].send(hosts[1].end(ids[1]), b)
	}
}

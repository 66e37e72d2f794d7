package server_test

import (
	"encoding/binary"
	"io"
	"net"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/wire"
)

// rawClient sends requests that client libraries do not offer.
type rawClient struct {
	t      *testing.T
	conn   net.Conn
	xid    int32
	events []wire.Notification
}

func dialRaw(t *testing.T, addr string) *rawClient {
	conn, err := net.Dial("tcp", addr)
	require.NoError(t, err)
	return connectRaw(t, conn)
}

func connectRaw(t *testing.T, conn net.Conn) *rawClient {
	t.Cleanup(func() { conn.Close() })
	require.NoError(t, conn.SetDeadline(time.Now().Add(bound)))
	c := &rawClient{t: t, conn: conn}
	c.send((&wire.ConnectRequest{TimeoutMillis: 20_000, Password: make([]byte, 16)}).Encode)
	c.receive()
	return c
}

func (c *rawClient) send(encode func(*wire.Encoder)) {
	var e wire.Encoder
	mark := e.Begin()
	encode(&e)
	e.End(mark)
	_, err := c.conn.Write(e.Buf)
	require.NoError(c.t, err)
}

func (c *rawClient) receive() []byte {
	var size uint32
	require.NoError(c.t, binary.Read(c.conn, binary.BigEndian, &size))
	frame := make([]byte, size)
	_, err := io.ReadFull(c.conn, frame)
	require.NoError(c.t, err)
	return frame
}

// call returns the reply, and keeps the events that came before it.
func (c *rawClient) call(r wire.Request) wire.Reply {
	c.xid++
	r.Xid = c.xid
	c.send(r.Encode)
	for {
		frame := c.receive()
		if wire.DecodeReplyHeader(wire.NewDecoder(frame)).Xid != wire.XidNotification {
			reply, err := wire.DecodeReply(frame, r.Op)
			require.NoError(c.t, err)
			return reply
		}
		event, err := wire.DecodeNotification(frame)
		require.NoError(c.t, err)
		c.events = append(c.events, event)
	}
}

func (c *rawClient) create(path wire.Path, perms int32) wire.Reply {
	r := c.call(wire.Request{Op: wire.OpCreate, Path: path, ACL: wire.WorldACL(perms)})
	require.Equal(c.t, wire.OK, r.Err)
	return r
}

// takeEvents returns the events since it was last called.
func (c *rawClient) takeEvents() []wire.Notification {
	c.call(wire.Request{Op: wire.OpSync, Path: "/"})
	events := c.events
	c.events = nil
	return events
}

func (c *rawClient) requireClosed() {
	_, err := c.conn.Read(make([]byte, 1))
	require.ErrorIs(c.t, err, io.EOF)
}

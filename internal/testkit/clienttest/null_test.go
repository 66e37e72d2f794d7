package clienttest_test

import (
	"encoding/binary"
	"io"
	stdnet "net"
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/wire"
)

// rewatched sends a setWatches to a server and returns how many events and which code it
// answers with.
func rewatched(t *testing.T, addr string, r wire.Request) (events int, code wire.Code) {
	c, err := stdnet.Dial("tcp", addr)
	require.NoError(t, err)
	defer c.Close()
	require.NoError(t, c.SetDeadline(time.Now().Add(20*time.Second)))
	send := func(encode func(*wire.Encoder)) {
		var e wire.Encoder
		mark := e.Begin()
		encode(&e)
		e.End(mark)
		_, err := c.Write(e.Buf)
		require.NoError(t, err)
	}
	receive := func() []byte {
		length := make([]byte, 4)
		_, err := io.ReadFull(c, length)
		require.NoError(t, err)
		b := make([]byte, binary.BigEndian.Uint32(length))
		_, err = io.ReadFull(c, b)
		require.NoError(t, err)
		return b
	}
	send((&wire.ConnectRequest{TimeoutMillis: 5000, Password: make([]byte, 16)}).Encode)
	receive()
	r.Xid = wire.XidSetWatches
	send(r.Encode)
	for {
		h := wire.DecodeReplyHeader(wire.NewDecoder(receive()))
		if h.Xid == wire.XidSetWatches {
			return events, h.Err
		}
		events++
	}
}

// A list that is null is no empty list. The first client of ours sent such ones, and of its
// watches ZooKeeper 3.8.0 set those before the first null list; a server of ours set them all,
// and hid it.
func TestNullListsOfWatches(t *testing.T) {
	none := []string{}
	for _, addr := range append(served(t, 1), os.Getenv("ZOOBREAK_ZOOKEEPER")) {
		if addr == "" {
			continue
		}
		for _, c := range []struct {
			r      wire.Request
			events int
			code   wire.Code
		}{
			{wire.Request{Op: wire.OpSetWatches, DataWatches: []string{"/no"}, ExistWatches: none, ChildWatches: []string{"/no"}}, 2, wire.OK},
			{wire.Request{Op: wire.OpSetWatches, DataWatches: []string{"/no"}, ChildWatches: []string{"/no"}}, 1, wire.MarshallingError},
			{wire.Request{Op: wire.OpSetWatches, ExistWatches: none, ChildWatches: []string{"/no"}}, 0, wire.MarshallingError},
			{wire.Request{Op: wire.OpSetWatches2, DataWatches: none, ExistWatches: none, ChildWatches: []string{"/no"}, PersistentWatches: none}, 1, wire.MarshallingError},
			{wire.Request{Op: wire.OpSetWatches2, DataWatches: none, ExistWatches: none, ChildWatches: none, PersistentWatches: none, RecursiveWatches: none}, 0, wire.OK},
		} {
			events, code := rewatched(t, addr, c.r)
			require.Equal(t, c.code, code, "%s: %+v", addr, c.r)
			require.Equal(t, c.events, events, "%s: %+v", addr, c.r)
		}
	}
}

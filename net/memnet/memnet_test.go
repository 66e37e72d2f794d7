package memnet_test

import (
	"context"
	"errors"
	"io"
	"net"
	"os"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/net/memnet"
)

const at = "127.0.0.1:1"

// pair is the two ends of a connection. What servers do with theirs is told in internal/testkit/nettest.
func pair(t *testing.T) (client *memnet.Conn, server net.Conn) {
	n := memnet.New()
	l, err := n.Listen(at)
	require.NoError(t, err)
	client, err = n.DialContext(context.Background(), at)
	require.NoError(t, err)
	server, err = l.Accept()
	require.NoError(t, err)
	require.Equal(t, at, client.RemoteAddr().String())
	require.Equal(t, client.LocalAddr().String(), server.RemoteAddr().String())
	return client, server
}

// Client libraries live by deadlines: a connection that says nothing is given up by them.
func TestDeadlines(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, s := pair(t)
		start, late := time.Now(), time.Now().Add(time.Second)
		require.NoError(t, c.SetReadDeadline(late))
		_, err := c.Read(make([]byte, 1))
		require.ErrorIs(t, err, os.ErrDeadlineExceeded)
		var timeout net.Error
		require.ErrorAs(t, err, &timeout)
		require.True(t, timeout.Timeout())
		require.Equal(t, time.Second, time.Since(start))

		require.NoError(t, c.SetDeadline(late.Add(time.Second)))
		n, err := c.Write(make([]byte, 1<<20))
		require.ErrorIs(t, err, os.ErrDeadlineExceeded)
		require.Equal(t, 64<<10, n, "as much as the window takes")
		require.Equal(t, 2*time.Second, time.Since(start))

		require.NoError(t, c.SetDeadline(time.Time{}))
		go func() {
			time.Sleep(time.Hour)
			s.Write([]byte("x"))
		}()
		_, err = c.Read(make([]byte, 1))
		require.NoError(t, err, "without one it waits as long as it takes")
		require.NoError(t, c.Close())
		require.NoError(t, s.Close())
		require.ErrorIs(t, c.SetDeadline(late), net.ErrClosed)
	})
}

func TestEndings(t *testing.T) {
	for name, c := range map[string]struct {
		end  func(s net.Conn, c *memnet.Conn)
		want error
	}{
		"in order":          {func(s net.Conn, _ *memnet.Conn) { s.Close() }, io.EOF},
		"half":              {func(s net.Conn, _ *memnet.Conn) { s.(*memnet.Conn).CloseWrite() }, io.EOF},
		"with bytes unread": {func(s net.Conn, c *memnet.Conn) { c.Write([]byte("unread")); s.Close() }, syscall.ECONNRESET},
		"abrupt":            {func(s net.Conn, _ *memnet.Conn) { s.(*memnet.Conn).SetLinger(0); s.Close() }, syscall.ECONNRESET},
		"by itself":         {func(_ net.Conn, c *memnet.Conn) { c.Close() }, net.ErrClosed},
	} {
		t.Run(name, func(t *testing.T) {
			client, server := pair(t)
			_, err := server.Write([]byte("last"))
			require.NoError(t, err)
			c.end(server, client)
			words, err := io.ReadAll(client)
			if c.want == io.EOF {
				require.NoError(t, err)
				require.Equal(t, "last", string(words), "what was sent before arrives")
			} else {
				require.ErrorIs(t, err, c.want)
			}
			if name == "half" {
				_, err = client.Write([]byte("still"))
				require.NoError(t, err)
				return
			}
			_, err = client.Write([]byte("x"))
			require.Error(t, err)
		})
	}
}

// Who waits in Read or Write is told when the connection ends.
func TestWhoWaitsIsTold(t *testing.T) {
	client, server := pair(t)
	told := make(chan error, 2)
	go func() {
		_, err := client.Read(make([]byte, 1))
		told <- err
	}()
	go func() {
		_, err := client.Write(make([]byte, 1<<20))
		told <- err
	}()
	require.NoError(t, server.(*memnet.Conn).SetLinger(0))
	require.NoError(t, server.Close())
	for range 2 {
		err := <-told
		require.True(t, errors.Is(err, syscall.ECONNRESET) || errors.Is(err, syscall.EPIPE), "%v", err)
	}
}

func TestAddresses(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := memnet.New()
		_, err := n.DialContext(context.Background(), at)
		require.EqualError(t, err, "dial memory 127.0.0.1:1: connection refused")
		l, err := n.Listen(at)
		require.NoError(t, err)
		_, err = n.Listen(at)
		require.EqualError(t, err, "listen memory 127.0.0.1:1: address already in use")
		var all []*memnet.Conn
		for range 128 {
			c, err := n.DialContext(context.Background(), at)
			require.NoError(t, err)
			all = append(all, c)
		}
		ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
		defer cancel()
		_, err = n.DialContext(ctx, at)
		require.ErrorIs(t, err, context.DeadlineExceeded, "too many wait to be accepted")
		require.NoError(t, l.Close())
		require.ErrorIs(t, l.Close(), net.ErrClosed)
		_, err = l.Accept()
		require.ErrorIs(t, err, net.ErrClosed)
		for _, c := range all {
			_, err := c.Read(make([]byte, 1))
			require.ErrorIs(t, err, syscall.ECONNRESET, "nobody has accepted it")
		}
		_, err = n.Listen(at)
		require.NoError(t, err, "the address is free again")
	})
}

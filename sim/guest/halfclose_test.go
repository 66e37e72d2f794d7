package guest_test

import (
	"io"
	stdnet "net"
	"os"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/sim/guest"
)

type halfCloser interface{ CloseWrite() error }

// connected runs two programs on the two ends of a connection.
func connected(t *testing.T, server, client func(c stdnet.Conn)) {
	t.Helper()
	ended := make([]bool, 2)
	require.NoError(t, run(t, 1, func(w *world) {
		w.process().Start(func(p *guest.Process) {
			l, _ := p.Listen("tcp", ":80")
			if c, err := l.Accept(); assert.NoError(t, err) {
				server(c)
				c.Close()
				ended[0] = p.Running()
			}
		})
		w.process().Start(func(p *guest.Process) {
			if c, err := p.Dial("tcp", "client1:80", 0); assert.NoError(t, err) {
				client(c)
				c.Close()
				ended[1] = p.Running()
			}
		})
		w.until(t, 20*second)
	}))
	require.Equal(t, []bool{true, true}, ended, "both programs end before the run does")
}

func TestAPeerAnswersAfterAHalfClose(t *testing.T) {
	connected(t, func(c stdnet.Conn) {
		question, err := io.ReadAll(c)
		assert.NoError(t, err)
		time.Sleep(time.Second)
		_, err = c.Write(append(question, '!'))
		assert.NoError(t, err)
	}, func(c stdnet.Conn) {
		c.Write([]byte("hello"))
		assert.NoError(t, c.(halfCloser).CloseWrite())
		_, err := c.Write([]byte("more"))
		assert.ErrorIs(t, err, syscall.EPIPE)
		answer, err := io.ReadAll(c)
		assert.NoError(t, err)
		assert.Equal(t, "hello!", string(answer))
	})
}

func TestABuiltInServerClosesAfterAHalfClose(t *testing.T) {
	var answer []byte
	require.NoError(t, run(t, 1, func(w *world) {
		w.process().Start(func(p *guest.Process) {
			c := dial(t, p)
			c.Write([]byte("ruok"))
			c.(halfCloser).CloseWrite()
			answer, _ = io.ReadAll(c)
		})
		w.until(t, second)
		require.Equal(t, "ruok", string(answer))
		require.Zero(t, w.server.Connections())
	}))
}

func TestAcceptHasADeadline(t *testing.T) {
	var err error
	var at time.Duration
	require.NoError(t, run(t, 1, func(w *world) {
		w.process().Start(func(p *guest.Process) {
			l, _ := p.Listen("tcp", ":80")
			assert.Equal(t, 80, l.Addr().(*stdnet.TCPAddr).Port)
			set := l.(interface{ SetDeadline(time.Time) error }).SetDeadline
			set(time.Now().Add(time.Second))
			time.AfterFunc(time.Second/2, func() { set(time.Now().Add(2 * time.Second)) })
			_, err = l.Accept()
			at = p.Elapsed()
		})
		w.until(t, 5*second)
	}))
	require.ErrorIs(t, err, os.ErrDeadlineExceeded)
	require.Equal(t, 2500*time.Millisecond, at)
}

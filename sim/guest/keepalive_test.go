package guest_test

import (
	stdnet "net"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/sim/guest"
)

// halfOpen reads from a connection that goes half open in its first second. It returns the second in which the read
// times out, or 0 if it does not within three hours.
func halfOpen(t *testing.T, connect func(p *guest.Process) (stdnet.Conn, error)) (timedOut time.Duration) {
	t.Helper()
	require.NoError(t, run(t, 1, func(w *world) {
		w.process().Start(func(p *guest.Process) {
			c, err := connect(p)
			if !assert.NoError(t, err) {
				return
			}
			defer c.Close()
			if _, err := c.Read(make([]byte, 1)); p.Running() && assert.ErrorIs(t, err, syscall.ETIMEDOUT) {
				timedOut = p.Elapsed().Truncate(time.Second)
			}
		})
		w.until(t, second/2)
		w.net.HalfOpen(w.clients[0], w.server)
		w.net.HalfOpen(w.clients[0], w.clients[0])
		w.until(t, 3*3600*second)
	}))
	return timedOut
}

// acceptOwn accepts a connection that the process makes to itself.
func acceptOwn(p *guest.Process, l stdnet.Listener) (stdnet.Conn, error) {
	defer l.Close()
	if _, err := p.Dial("tcp", l.Addr().String(), 0); err != nil {
		return nil, err
	}
	return l.Accept()
}

func TestDialAndListenHaveTheKeepAliveOfPackageNet(t *testing.T) {
	require.Equal(t, 150*time.Second, halfOpen(t, func(p *guest.Process) (stdnet.Conn, error) {
		return p.Dial("tcp", "10.0.0.1:2181", 0)
	}))
	require.Equal(t, 150*time.Second, halfOpen(t, func(p *guest.Process) (stdnet.Conn, error) {
		l, _ := p.Listen("tcp", ":80")
		return acceptOwn(p, l)
	}))
}

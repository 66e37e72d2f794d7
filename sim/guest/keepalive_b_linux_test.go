//go:build zoobreak_exact

package guest_test

import (
	"context"
	"net"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/sim/guest"
)

func TestKeepAliveOptions(t *testing.T) {
	type connect = func(*guest.Process) (net.Conn, error)
	dial := func(d net.Dialer, then func(*net.TCPConn)) connect {
		return func(*guest.Process) (net.Conn, error) {
			c, err := d.Dial("tcp", "10.0.0.1:2181")
			if err == nil && then != nil {
				then(c.(*net.TCPConn))
			}
			return c, err
		}
	}
	listen := func(lc net.ListenConfig) connect {
		return func(p *guest.Process) (net.Conn, error) {
			l, _ := lc.Listen(context.Background(), "tcp", ":80")
			return acceptOwn(p, l)
		}
	}
	setsockopt := func(level, name, value int) func(_, _ string, c syscall.RawConn) error {
		return func(_, _ string, c syscall.RawConn) error {
			return c.Control(func(fd uintptr) {
				assert.NoError(t, syscall.SetsockoptInt(int(fd), level, name, value))
				got, _ := syscall.GetsockoptInt(int(fd), level, name)
				assert.Equal(t, value, got)
				assert.Equal(t, syscall.EINVAL, syscall.SetsockoptInt(int(fd), syscall.IPPROTO_TCP, syscall.TCP_KEEPIDLE, 0))
			})
		}
	}
	const tcpUserTimeout = 18
	config := net.KeepAliveConfig{Enable: true, Idle: 2500 * time.Millisecond, Interval: 2 * time.Second, Count: 4}
	for name, c := range map[string]struct {
		connect connect
		seconds time.Duration
	}{
		"default dialer":   {dial(net.Dialer{}, nil), 15 + 9*15},
		"dialer's period":  {dial(net.Dialer{KeepAlive: 30 * time.Second}, nil), 30 + 9*15},
		"dialer's config":  {dial(net.Dialer{KeepAliveConfig: config}, nil), 3 + 4*2},
		"dialer without":   {dial(net.Dialer{KeepAlive: -1}, nil), 0},
		"turned off":       {dial(net.Dialer{}, func(c *net.TCPConn) { c.SetKeepAlive(false) }), 0},
		"new period":       {dial(net.Dialer{}, func(c *net.TCPConn) { c.SetKeepAlivePeriod(time.Second) }), 1 + 9*15},
		"new config":       {dial(net.Dialer{KeepAlive: -1}, func(c *net.TCPConn) { c.SetKeepAliveConfig(config) }), 3 + 4*2},
		"Linux's defaults": {dial(net.Dialer{KeepAlive: -1, Control: setsockopt(syscall.SOL_SOCKET, syscall.SO_KEEPALIVE, 1)}, nil), 7200 + 9*75},
		"user timeout":     {dial(net.Dialer{Control: setsockopt(syscall.IPPROTO_TCP, tcpUserTimeout, 20_000)}, nil), 15 + 15},
		"default listener": {listen(net.ListenConfig{}), 15 + 9*15},
		"listener's":       {listen(net.ListenConfig{KeepAliveConfig: config}), 3 + 4*2},
		"listener without": {listen(net.ListenConfig{KeepAlive: -1}), 0},
	} {
		require.Equal(t, c.seconds*time.Second, halfOpen(t, c.connect), name)
	}
}

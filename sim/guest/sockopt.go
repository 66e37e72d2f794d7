package guest

import (
	"cmp"
	stdnet "net"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
)

// The keep-alive settings that package net uses for a zero field of a net.KeepAliveConfig.
const (
	defaultKeepPeriod = 15 * time.Second
	defaultKeepCount  = 9
)

// defaultKeepAlive is the setup that net.Dial and net.Listen apply.
func defaultKeepAlive(c *Conn) error {
	if !isTCP(c.network) {
		return nil
	}
	return c.setKeepAlive(stdnet.KeepAliveConfig{Enable: true})
}

// setKeepAlive leaves the settings whose field is negative as they are.
func (c *Conn) setKeepAlive(k stdnet.KeepAliveConfig) error {
	err := c.setOption(socket.KeepAlive, boolInt(k.Enable))
	if k.Idle >= 0 {
		err = cmp.Or(err, c.setOption(socket.KeepIdle, keepSeconds(k.Idle)))
	}
	if k.Interval >= 0 {
		err = cmp.Or(err, c.setOption(socket.KeepInterval, keepSeconds(k.Interval)))
	}
	if k.Count >= 0 {
		err = cmp.Or(err, c.setOption(socket.KeepCount, cmp.Or(k.Count, defaultKeepCount)))
	}
	return err
}

func keepSeconds(d time.Duration) int {
	return int((cmp.Or(d, defaultKeepPeriod) + time.Second - 1) / time.Second)
}

func (c *Conn) setOption(o socket.Option, value int) error {
	return c.configure(func() syscall.Errno { return c.socket.SetInt(o, value) })
}

// configure is no preemption point, so that setting an option does not change the schedule.
func (c *Conn) configure(set func() syscall.Errno) error {
	stacks.Lock()
	defer stacks.Unlock()
	switch {
	case c.closed:
		return c.failure("set", stdnet.ErrClosed)
	case c.p.machine.Sockets.Halted(): // the connection of an epilogue has no TCP options
		return nil
	}
	return c.failure("set", syscallError("setsockopt", set()))
}

func boolInt(b bool) int {
	if b {
		return 1
	}
	return 0
}

package guest

import (
	"errors"
	"io"
	stdnet "net"
	"os"
	"sync"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
)

// Conn is a program's end of a simulated connection. It behaves as a connection of package net does on Linux, with the
// same errors.
type Conn struct {
	p             *Process
	socket        *socket.Socket
	network       string
	local, remote stdnet.Addr // remote is nil unless it is connected
	dialed        net.Addr    // of a TCP connection that the program has dialed, if call sites are collected

	mu          connLock
	changed     sync.Cond // a bubble counts a wait on it as idle
	closed      bool
	read, write deadline
	writing     bool // a Write is under way; others wait, so that each stays in one piece
}

// connLock locks stacks. It locks a mutex of its own first, which makes each socket call a preemption point in tier B.
type connLock struct{ point sync.Mutex }

func (l *connLock) Lock() {
	l.point.Lock()
	stacks.Lock()
}

func (l *connLock) Unlock() {
	stacks.Unlock()
	l.point.Unlock()
}

// newConn needs stacks locked.
func (p *Process) newConn(network string, s *socket.Socket) *Conn {
	c := &Conn{p: p, socket: s, network: network}
	c.changed.L = &c.mu
	s.Changed = func(socket.Events) { c.changed.Broadcast() }
	return c
}

// Read implements net.Conn.
func (c *Conn) Read(b []byte) (int, error) {
	m, err := c.receive("read", b)
	switch {
	case err != nil:
		return 0, c.failure("read", err)
	case m.N == 0 && len(b) > 0 && c.socket.Type() != socket.Datagram:
		return 0, io.EOF
	}
	return m.N, nil
}

func (c *Conn) receive(name string, b []byte) (m socket.Message, err error) {
	c.p.usesConnection(false)
	defer c.flush()
	err = c.block(name, &c.read, func() (errno syscall.Errno) {
		if len(b) > 0 || c.socket.Type() == socket.Datagram {
			m, errno = c.socket.Receive(b, false)
			c.noteTransfer(b[:min(m.N, len(b))], false)
		}
		return errno
	})
	if m.N > 0 {
		c.awaitCPU()
	}
	return m, err
}

// Write implements net.Conn. It blocks while there is no room; after an error it says how much of b was accepted.
func (c *Conn) Write(b []byte) (int, error) {
	n, err := c.send("write", b, socket.Addr{})
	return n, c.failure("write", err)
}

func (c *Conn) send(name string, b []byte, to socket.Addr) (n int, err error) {
	c.p.usesConnection(true)
	c.awaitCPU()
	c.p.reachPoint(netWrite)
	if err := c.block(name, &c.write, c.beginWrite); err != nil {
		return 0, err
	}
	defer c.endWrite()
	for {
		var queued bool
		err := c.block(name, &c.write, func() syscall.Errno {
			accepted, errno := c.socket.Send(b[n:], to)
			c.noteTransfer(b[n:n+accepted], true)
			n, queued = n+accepted, c.socket.Queued()
			return errno
		})
		if c.post(queued); err != nil || n == len(b) {
			return n, err
		}
	}
}

func (c *Conn) beginWrite() syscall.Errno {
	if c.writing {
		return syscall.EAGAIN
	}
	c.writing = true
	return 0
}

func (c *Conn) endWrite() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.writing = false
	c.changed.Broadcast()
}

// block repeats a system call until its result is not EAGAIN, the deadline passes, or the socket is closed.
func (c *Conn) block(name string, d *deadline, call func() syscall.Errno) error {
	err := c.retry(name, d, call)
	if err == errHalted {
		time.Sleep(epilogueLatency)
		return stdnet.ErrClosed
	}
	return err
}

// errHalted ends a wait for something that cannot come, because the run is over.
var errHalted = errors.New("the stack has halted")

func (c *Conn) retry(name string, d *deadline, call func() syscall.Errno) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	for {
		switch {
		case c.closed:
			return stdnet.ErrClosed
		case d.passed():
			return os.ErrDeadlineExceeded
		}
		if errno := call(); errno != syscall.EAGAIN {
			return syscallError(name, errno)
		}
		if c.p.machine.Sockets.Halted() {
			return errHalted
		}
		c.armWrite(d)
		c.changed.Wait()
	}
}

// flush posts a flush if the socket has queued anything.
func (c *Conn) flush() {
	c.mu.Lock()
	queued := c.socket.Queued()
	c.mu.Unlock()
	c.post(queued)
}

// post must be called without c.mu, because the inbox has a preemption point.
func (c *Conn) post(queued bool) {
	if queued {
		c.p.post(c.socket.ID(), flush{c.socket})
	}
}

// try makes a system call that does not wait. It returns EBADF after Close.
func (c *Conn) try(call func() syscall.Errno) syscall.Errno {
	c.mu.Lock()
	errno := syscall.EBADF
	if !c.closed {
		errno = call()
	}
	queued := c.socket.Queued()
	c.mu.Unlock()
	c.post(queued)
	return errno
}

// Close implements net.Conn.
func (c *Conn) Close() error {
	return c.failure("close", syscallError("close", c.try(func() syscall.Errno {
		c.closed = true
		c.read.stop()
		c.write.stop()
		c.socket.Close()
		c.changed.Broadcast()
		return 0
	})))
}

// CloseWrite is that of a *net.TCPConn: the peer reads end of file after all that was written, and can still answer.
func (c *Conn) CloseWrite() error { return c.shutdown(socket.ShutWrite) }

// CloseRead is that of a *net.TCPConn on Linux: Read returns end of file instead of waiting, and the peer notices nothing.
func (c *Conn) CloseRead() error { return c.shutdown(socket.ShutRead) }

func (c *Conn) shutdown(how socket.How) error {
	return c.failure("close", syscallError("shutdown", c.try(func() syscall.Errno { return c.socket.Shutdown(how) })))
}

// LocalAddr implements net.Conn.
func (c *Conn) LocalAddr() stdnet.Addr { return c.local }

// RemoteAddr implements net.Conn.
func (c *Conn) RemoteAddr() stdnet.Addr { return c.remote }

// failure wraps err as package net does. It returns nil for nil.
func (c *Conn) failure(op string, err error) error {
	switch {
	case err == nil:
		return nil
	case c.remote == nil:
		return &stdnet.OpError{Op: op, Net: c.network, Addr: c.local, Err: err}
	}
	return &stdnet.OpError{Op: op, Net: c.network, Source: c.local, Addr: c.remote, Err: err}
}

func syscallError(name string, errno syscall.Errno) error {
	switch errno {
	case 0:
		return nil
	case syscall.EBADF:
		return stdnet.ErrClosed
	}
	return os.NewSyscallError(name, errno)
}

// packetConn is a socket for datagrams.
type packetConn struct{ *Conn }

// ReadFrom implements net.PacketConn.
func (c packetConn) ReadFrom(b []byte) (int, stdnet.Addr, error) {
	m, err := c.receive("recvfrom", b)
	return m.N, netAddr(c.network, m.From), c.failure("read", err)
}

// WriteTo implements net.PacketConn.
func (c packetConn) WriteTo(b []byte, to stdnet.Addr) (int, error) {
	n, err := c.send("sendto", b, socketAddr(c.socket.Family(), to))
	if err != nil {
		return n, &stdnet.OpError{Op: "write", Net: c.network, Source: c.local, Addr: to, Err: err}
	}
	return n, nil
}

package realrun

import (
	"context"
	"io"
	"net"
	"slices"
	"sync"

	"github.com/zoobreak/zoobreak/wire"
)

// listen returns the address of a port that is open until the run ends.
func (r *run) listen(address string, accepted func(net.Conn)) (string, error) {
	l, err := net.Listen("tcp4", address)
	if err != nil {
		return "", err
	}
	context.AfterFunc(r.ctx, func() { l.Close() })
	go func() {
		for {
			c, err := l.Accept()
			if err != nil {
				r.post(func() { r.fail(err) })
				return
			}
			r.post(func() { accepted(c) })
		}
	}()
	return l.Addr().String(), nil
}

// freeAddress returns one on which another process can listen.
func freeAddress() (*net.TCPAddr, error) {
	l, err := net.Listen("tcp4", anyPort)
	if err != nil {
		return nil, err
	}
	return l.Addr().(*net.TCPAddr), l.Close()
}

// link is a real connection or pipe that never blocks the kernel.
type link struct {
	run  *run
	conn io.ReadWriteCloser
	wake chan struct{}

	mu     sync.Mutex // for the writer's goroutine; only the kernel's sets closed
	unsent []byte
	closed bool
}

func (r *run) newLink(c io.ReadWriteCloser) *link {
	l := &link{run: r, conn: c, wake: make(chan struct{}, 1)}
	go l.write()
	return l
}

// read posts what arrives, and then its end. Neither function is called after close.
func (l *link) read(got func([]byte), ended func()) {
	go func() {
		buffer := make([]byte, 32<<10)
		for open := true; open; {
			n, _ := l.conn.Read(buffer) // any error is an end
			b := slices.Clone(buffer[:n])
			open = n > 0
			l.run.post(func() {
				switch {
				case l.closed:
				case n > 0:
					got(b)
				default:
					ended()
				}
			})
		}
	}()
}

func (l *link) write() {
	defer l.conn.Close()
	for last := false; !last; {
		select {
		case <-l.wake:
		case <-l.run.ctx.Done():
			return
		}
		l.mu.Lock()
		b := l.unsent
		l.unsent, last = nil, l.closed
		l.mu.Unlock()
		_, _ = l.conn.Write(b) // the reader reports a broken connection
	}
}

func (l *link) send(b []byte) { l.queue(b, false) }

// close takes effect when all has been sent.
func (l *link) close() { l.queue(nil, true) }

func (l *link) reset() {
	if c, ok := l.conn.(*net.TCPConn); ok {
		_ = c.SetLinger(0) // it fails only if the connection is broken already
	}
	l.close()
}

func (l *link) queue(b []byte, last bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.closed {
		l.unsent, l.closed = append(l.unsent, b...), last
	}
	select {
	case l.wake <- struct{}{}:
	default:
	}
}

// packet returns one of ZooKeeper's, with its length.
func packet(encode func(*wire.Encoder)) []byte {
	var e wire.Encoder
	mark := e.Begin()
	encode(&e)
	e.End(mark)
	return e.Buf
}

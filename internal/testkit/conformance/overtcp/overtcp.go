package overtcp

import (
	"encoding/binary"
	"errors"
	"io"
	"net"
	"os"
	"time"

	"github.com/zoobreak/zoobreak/internal/testkit/conformance"
)

// World is a server at an address.
type World struct{ Addr string }

// Dial connects.
func (w World) Dial() (conformance.Link, error) {
	c, err := net.Dial("tcp", w.Addr)
	if err != nil {
		return nil, err
	}
	return Link{c}, nil
}

// Pass lets real time pass.
func (World) Pass(d time.Duration) { time.Sleep(d) }

// NowMillis is what the calendar shows.
func (World) NowMillis() int64 { return time.Now().UnixMilli() }

// Link is one connection.
type Link struct{ net.Conn }

// silence is how long a server may take to answer. It needs milliseconds, unless the machine is busy.
const silence = time.Minute

// Write sends bytes. That the connection has ended shows in the next read.
func (l Link) Write(p []byte) { l.Conn.Write(p) }

// Close ends the connection.
func (l Link) Close() { l.Conn.Close() }

// Frame waits for the next frame.
func (l Link) Frame() ([]byte, conformance.Status) {
	l.SetReadDeadline(time.Now().Add(silence))
	var length [4]byte
	if _, err := io.ReadFull(l, length[:]); err != nil {
		return nil, ended(err)
	}
	// A length may be anything: the answer to a four-letter word is no frame.
	n := int64(binary.BigEndian.Uint32(length[:]))
	frame, err := io.ReadAll(io.LimitReader(l, n))
	if err == nil && int64(len(frame)) < n {
		err = io.ErrUnexpectedEOF
	}
	if err != nil {
		return nil, ended(err)
	}
	return frame, conformance.Came
}

func ended(err error) conformance.Status {
	if errors.Is(err, os.ErrDeadlineExceeded) {
		return conformance.Silent
	}
	return conformance.Ended
}

// Rest waits for the end, and returns as much as came.
func (l Link) Rest() []byte {
	l.SetReadDeadline(time.Now().Add(silence))
	b, _ := io.ReadAll(l)
	return b
}

//go:build linux && (amd64 || arm64)

package pins

import (
	"encoding/binary"
	"io"
	"net"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/wire"
)

const (
	parent                = "/nodes"
	sessionTimeout        = 2 * time.Second
	ephemeral, sequential = 1, 2
)

// session is a blocking client of ZooKeeper for the children of one node. It ends with its connection.
type session struct {
	p                *guest.Process
	conn             net.Conn
	xid              int32
	broken, notified bool
}

func integer(n int32) []byte { return binary.BigEndian.AppendUint32(nil, uint32(n)) }

func text(s string) []byte { return append(integer(int32(len(s))), s...) }

func integerAt(b []byte, offset int) int32 { return int32(binary.BigEndian.Uint32(b[offset:])) }

// connect returns a session with the n-th server, or nil.
func connect(p *guest.Process, n int) *session { return connectFor(p, n, sessionTimeout) }

func connectFor(p *guest.Process, n int, timeout time.Duration) *session {
	conn, err := p.Dial("tcp", p.Servers()[n%len(p.Servers())], time.Second)
	if err != nil {
		return nil
	}
	s := &session{p: p, conn: conn}
	s.send(make([]byte, 12), integer(int32(timeout.Milliseconds())), make([]byte, 8), integer(16), make([]byte, 16))
	s.receive()
	s.create(parent, 0)
	if s.broken {
		conn.Close()
		return nil
	}
	return s
}

func (s *session) works() bool { return !s.broken && s.p.Running() }

func (s *session) send(fields ...[]byte) { s.conn.Write(text(string(slices.Concat(fields...)))) }

func (s *session) receive() []byte {
	s.conn.SetDeadline(time.Now().Add(sessionTimeout / 2))
	defer s.conn.SetDeadline(time.Time{})
	packet := make([]byte, 4)
	_, err := io.ReadFull(s.conn, packet)
	if err == nil {
		packet = make([]byte, integerAt(packet, 0))
		_, err = io.ReadFull(s.conn, packet)
	}
	s.broken = err != nil
	return packet
}

func (s *session) call(op int32, fields ...[]byte) (reply []byte, ok bool) {
	const eventXid, pingXid = -1, -2
	if s.broken {
		return nil, false
	}
	s.xid++
	xid := s.xid
	if op == int32(wire.OpPing) {
		xid = pingXid
	}
	s.send(integer(xid), integer(op), slices.Concat(fields...))
	for packet := s.receive(); !s.broken; packet = s.receive() {
		if integerAt(packet, 0) != eventXid {
			return packet[16:], integerAt(packet, 12) == 0
		}
		s.notified = true
	}
	return nil, false
}

// create returns the path of the new node, or "".
func (s *session) create(path string, flags int32) string {
	openACL := slices.Concat(integer(1), integer(31), text("world"), text("anyone"))
	if reply, ok := s.call(int32(wire.OpCreate), text(path), text(""), openACL, integer(flags)); ok {
		return string(reply[4:])
	}
	return ""
}

func (s *session) createChild(name string, flags int32) string {
	return strings.TrimPrefix(s.create(parent+"/"+name, flags), parent+"/")
}

func (s *session) delete(child string) bool {
	_, ok := s.call(int32(wire.OpDelete), text(parent+"/"+child), integer(-1))
	return ok
}

// watch reports whether the child exists.
func (s *session) watch(child string) bool {
	_, ok := s.call(int32(wire.OpExists), text(parent+"/"+child), []byte{1})
	return ok
}

func (s *session) children(watch bool) (sorted []string) {
	flag := []byte{0}
	if watch {
		flag[0] = 1
	}
	reply, _ := s.call(int32(wire.OpGetChildren), text(parent), flag)
	for at := 4; at < len(reply); {
		end := at + 4 + int(integerAt(reply, at))
		sorted, at = append(sorted, string(reply[at+4:end])), end
	}
	slices.Sort(sorted)
	return sorted
}

func (s *session) awaitEvent() {
	for s.works() && !s.notified {
		time.Sleep(250 * time.Millisecond)
		s.call(int32(wire.OpPing))
	}
	s.notified = false
}

func (s *session) close() {
	s.call(int32(wire.OpCloseSession))
	s.conn.Close()
}

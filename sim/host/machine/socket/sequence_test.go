package socket_test

import (
	"fmt"
	"net/netip"
	"slices"
	"strings"
	"syscall"

	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
)

// sequence is calls on sockets of one kind. It is plain data, so that another process can play it.
type sequence struct {
	Unix      bool
	Type      socket.Type
	ReuseAddr bool // every socket has SO_REUSEADDR
	ReusePort bool // SO_REUSEPORT may be set; then nothing is sent, because Linux does not say which socket receives
	Calls     []call
}

// call is one system call. Numbers index tables, modulo their length.
type call struct {
	Op             string
	Socket         int // counted back from the newest
	Host, Port     int
	Size, Argument int
}

// system is a target that plays sequences.
type system interface {
	open(socket.Family, socket.Type) (handle, syscall.Errno)
	pair(socket.Type) (a, b handle)
	unlink(path string)
	settle() // lets all packets arrive
}

// handle is a non-blocking socket of a system.
type handle interface {
	Bind(socket.Addr) syscall.Errno
	Listen(backlog int) syscall.Errno
	accept() (handle, socket.Addr, syscall.Errno)
	Connect(socket.Addr) syscall.Errno
	Send([]byte, socket.Addr) (int, syscall.Errno)
	Receive(b []byte, peek bool) (socket.Message, syscall.Errno)
	Shutdown(socket.How) syscall.Errno
	Close()
	Local() socket.Addr
	Peer() (socket.Addr, syscall.Errno)
	SetOption(socket.Option, []byte) syscall.Errno
	GetOption(socket.Option) ([]byte, syscall.Errno)
	Pending() (int, syscall.Errno)
	Ready() socket.Events
}

const hostAddress = "10.0.0.1"

var (
	hosts   = []string{"127.0.0.1", "0.0.0.0", "127.0.0.1", "::", "::1", hostAddress, "127.0.0.2"}
	paths   = []string{"a.sock", "\x00a", "b.sock"}
	sizes   = []int{5, 1, 100, 0}
	linger  = socket.Option{Level: 1, Name: 13}
	options = []socket.Option{
		socket.PendingError, socket.V6Only, socket.KeepAlive, socket.KeepIdle, socket.KeepCount, linger,
		{Level: 1, Name: 3}, {Level: 1, Name: 30}, {Level: 1, Name: 38}, {Level: 1, Name: 39}, // type, listening, protocol, family
	}
	singleOps = strings.Fields("open bind bind listen connect connect accept send send send sendto sendto reply receive receive receive peek " +
		"shutdown shutdown close close names error get set linger pending disconnect unlink pair")
)

func drawSequence(t *rapid.T, unix bool, typ socket.Type) sequence {
	q := sequence{Unix: unix, Type: typ, ReuseAddr: rapid.Bool().Draw(t, "reuseaddr")}
	q.ReusePort = !unix && rapid.IntRange(0, 9).Draw(t, "reuseport") == 9
	q.Calls = slices.Concat(rapid.SliceOfN(rapid.Custom(drawStep), 8, 40).Draw(t, "steps")...)
	return q
}

// drawStep draws one call, or the few that make a server or a client: random calls alone rarely connect.
func drawStep(t *rapid.T) []call {
	small := func(name string, n int) int { return rapid.IntRange(0, n-1).Draw(t, name) }
	c := call{Socket: small("socket", 4), Host: small("host", len(hosts)), Port: small("port", 3), Size: small("size", len(sizes)), Argument: small("argument", 30)}
	ops := []string{singleOps[rapid.Uint32().Draw(t, "op")*2654435761>>8%uint32(len(singleOps))]} // rapid alone favors the first
	switch small("shape", 8) {
	case 5:
		ops, c.Socket = []string{"open", "bind", "listen"}, 0
	case 6:
		ops, c.Socket = []string{"open", "connect"}, 0
	case 7:
		steps := []call{c, c, c, c, c, c}
		for i, op := range []string{"open", "bind", "listen", "open", "connect", "accept"} {
			steps[i].Op, steps[i].Socket = op, i/5
		}
		return steps
	}
	steps := make([]call, len(ops))
	for i, op := range ops {
		steps[i] = c
		steps[i].Op = op
	}
	return steps
}

// player plays one sequence on one system.
type player struct {
	sequence
	sys       system
	firstPort uint16 // of the two fixed ports that it uses
	sockets   []*played
	usedPorts map[uint16]bool // by a TCP connection, which may have left a socket in TIME_WAIT
	sent      byte
}

type played struct {
	handle
	family socket.Family
	// Whether a TCP socket may change between these two roles is not documented.
	listened, dialed bool
	source           socket.Addr // of the last message
}

// play returns a line for each call, with its result and the poll bits of all sockets after it.
func play(q sequence, sys system, firstPort uint16) (lines []string) {
	p := &player{sequence: q, sys: sys, firstPort: firstPort, usedPorts: map[uint16]bool{}}
	for _, c := range q.Calls {
		line := p.do(c)
		if line == "" {
			continue
		}
		sys.settle()
		line += " |"
		for _, s := range p.sockets {
			line += fmt.Sprintf(" %x", s.Ready())
		}
		lines = append(lines, line)
	}
	for _, s := range p.sockets {
		s.Close()
	}
	for _, path := range paths {
		sys.unlink(path)
	}
	return lines
}

// do returns "" for a call that it leaves out.
func (p *player) do(c call) string {
	switch {
	case c.Op == "open":
		return p.open(c)
	case c.Op == "pair" && p.Unix:
		a, b := p.sys.pair(p.Type)
		p.sockets = append(p.sockets, &played{handle: a, family: socket.Unix}, &played{handle: b, family: socket.Unix})
		return "pair"
	case c.Op == "unlink" && p.Unix:
		p.sys.unlink(paths[c.Port])
		return fmt.Sprintf("unlink %q", paths[c.Port])
	case len(p.sockets) == 0:
		return ""
	}
	i := len(p.sockets) - 1 - c.Socket%len(p.sockets)
	s := p.sockets[i]
	if p.leavesOut(c, s) {
		return ""
	}
	if c.Op == "close" {
		s.Close()
		p.sockets = slices.Delete(p.sockets, i, i+1)
		return fmt.Sprint(i, " close")
	}
	if result := p.addressCall(c, s) + p.dataCall(c, s) + p.optionCall(c, s); result != "" {
		return fmt.Sprint(i, " ", c.Op, " ", result)
	}
	return ""
}

func (p *player) open(c call) string {
	family := socket.Inet
	if p.Unix {
		family = socket.Unix
	} else if c.Argument%3 == 2 || strings.Contains(hosts[c.Host], ":") {
		family = socket.Inet6
	}
	h, errno := p.sys.open(family, p.Type)
	if errno != 0 {
		return fmt.Sprint("open: ", errno)
	}
	if p.ReuseAddr {
		h.SetOption(socket.ReuseAddr, intValue(1))
	}
	if p.ReusePort && c.Size != 3 {
		h.SetOption(socket.ReusePort, intValue(1))
	}
	h.SetOption(socket.NoDelay, intValue(1)) // or a write may wait for a delayed ACK
	p.sockets = append(p.sockets, &played{handle: h, family: family})
	return fmt.Sprint("open family ", family)
}

func (p *player) isTCP() bool { return !p.Unix && p.Type == socket.Stream }

// leavesOut reports whether a call would reach one of the differences that docs/reference/simulated-linux.md lists.
func (p *player) leavesOut(c call, s *played) bool {
	local, to := s.Local().IP, p.address(c, s).IP
	own, port := local.Port(), to.Port()
	if c.Op == "reply" {
		to = s.source.IP
	}
	otherVersion := local.IsValid() && to.IsValid() && local.Addr() != netip.IPv6Unspecified() && local.Addr().Unmap().Is4() != to.Addr().Unmap().Is4()
	otherVersion = otherVersion && s.family == socket.Inet6
	if p.Type == socket.SeqPacket && sizes[c.Size] == 0 && (strings.HasPrefix(c.Op, "send") || c.Op == "reply") {
		return true // whether an empty message counts as unread is not documented
	}
	switch c.Op {
	case "bind": // TIME_WAIT
		return !p.ReuseAddr && p.usedPorts[port]
	case "listen":
		return !p.ReuseAddr && p.usedPorts[own] || s.dialed
	case "connect": // also a TCP socket that connects to itself
		return p.ReusePort || otherVersion || s.listened && p.isTCP() || p.isTCP() && p.isFixed(own) && (own == port || p.usedPorts[own])
	case "sendto", "reply":
		return p.ReusePort || otherVersion
	}
	return false
}

func (p *player) isFixed(port uint16) bool { return port == p.firstPort || port == p.firstPort+1 }

func (p *player) address(c call, s *played) socket.Addr {
	if p.Unix {
		return socket.Addr{Family: socket.Unix, Path: paths[c.Port]}
	}
	ip, port := netip.MustParseAddr(hosts[c.Host]), p.firstPort+uint16(c.Port%2)
	if s.family == socket.Inet6 {
		ip = netip.AddrFrom16(ip.As16())
	}
	if c.Op == "bind" && c.Port == 2 {
		port = 0
	}
	return socket.IPAddr(netip.AddrPortFrom(ip, port))
}

// show hides the numbers of ports.
func (p *player) show(a socket.Addr) string {
	switch port := a.IP.Port(); {
	case a.Family == socket.Unspecified || a.Family == socket.Unix:
		return fmt.Sprintf("%d:%q", a.Family, a.Path)
	case p.isFixed(port):
		return fmt.Sprint(a.IP.Addr(), " port ", string(rune('A'+port-p.firstPort)))
	case port != 0:
		return fmt.Sprint(a.IP.Addr(), " ephemeral")
	}
	return a.String()
}

func (p *player) addressCall(c call, s *played) string {
	to := p.address(c, s)
	switch c.Op {
	case "bind":
		return fmt.Sprint(p.show(to), ": ", s.Bind(to))
	case "listen":
		s.listened = true
		return fmt.Sprint(s.Listen(64))
	case "connect":
		errno := s.Connect(to)
		if errno == syscall.EINPROGRESS {
			s.dialed = true
			p.usedPorts[to.IP.Port()], p.usedPorts[s.Local().IP.Port()] = true, true
		}
		return fmt.Sprint(p.show(to), ": ", errno)
	case "disconnect":
		return fmt.Sprint(s.Connect(socket.Addr{}))
	case "accept":
		h, from, errno := s.accept()
		if errno == 0 {
			p.sockets = append(p.sockets, &played{handle: h, family: s.family, dialed: p.isTCP()})
		}
		return fmt.Sprint(p.show(from), ": ", errno)
	case "shutdown":
		return fmt.Sprint(c.Argument%3, ": ", s.Shutdown(socket.How(c.Argument%3)))
	case "names":
		peer, errno := s.Peer()
		return fmt.Sprint(p.show(s.Local()), ", ", p.show(peer), ": ", errno)
	}
	return ""
}

func (p *player) dataCall(c call, s *played) string {
	b := make([]byte, sizes[c.Size])
	switch c.Op {
	case "send", "sendto", "reply":
		to := map[string]socket.Addr{"sendto": p.address(c, s), "reply": s.source}[c.Op]
		for i := range b {
			p.sent++
			b[i] = p.sent
		}
		_, unconnected := s.Peer()
		n, errno := s.Send(b, to)
		if p.Unix && to.Family == socket.Unspecified && unconnected != 0 && errno != 0 {
			errno = syscall.ENOTCONN // which of several errors is reported is not documented
		}
		return fmt.Sprint(len(b), " to ", p.show(to), ": ", n, " ", errno)
	case "receive", "peek":
		b = append(b, 0)
		m, errno := s.Receive(b, c.Op == "peek")
		if m.N == 0 && p.Type == socket.Stream {
			m.From = socket.Addr{}
		}
		s.source = m.From
		return fmt.Sprintf("%x of %d from %s: %v", b[:m.N], m.Size, p.show(m.From), errno)
	case "pending":
		return fmt.Sprint(s.Pending())
	}
	return ""
}

func (p *player) optionCall(c call, s *played) string {
	o := options[c.Argument%len(options)]
	switch c.Op {
	case "error":
		return fmt.Sprint(s.GetOption(socket.PendingError))
	case "get":
		value, errno := s.GetOption(o)
		return fmt.Sprint(o, value, errno)
	case "set":
		return fmt.Sprint(o, sizes[c.Size], s.SetOption(o, intValue(sizes[c.Size])))
	case "linger":
		return fmt.Sprint(s.SetOption(linger, append(intValue(1), intValue(0)...)))
	}
	return ""
}

func intValue(n int) []byte { return []byte{byte(n), byte(n >> 8), byte(n >> 16), byte(n >> 24)} }

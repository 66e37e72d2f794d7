package socket

import (
	"encoding/binary"
	"net/netip"
	"slices"
	"syscall"
	"time"
)

// Credentials is struct ucred: who has made a call.
type Credentials struct{ PID, UID, GID int }

// noCredentials is SO_PEERCRED of a socket that has no peer.
var noCredentials = Credentials{UID: -1, GID: -1}

func (c Credentials) bytes() []byte { return appendInts(nil, c.PID, c.UID, c.GID) }

// Right is an open file that travels over a unix socket. The socket releases those that nobody receives.
type Right interface{ Release() }

// Enclosure is what the control messages of sendmsg(2) add to the data.
type Enclosure struct {
	Rights []Right      // the socket owns them once it has accepted the data that they go with
	Sender *Credentials // nil: the caller's
	Source netip.Addr   // of a UDP datagram, by IP_PKTINFO; zero: the route chooses
}

// Control is the ancillary data of a received message.
type Control struct {
	Messages []ControlMessage
	Rights   []Right // the receiver owns them, unless it has only peeked
}

// ControlMessage is a struct cmsghdr with its data.
type ControlMessage struct {
	Level, Type int
	Data        []byte
}

// The options that ask for control messages.
var (
	soPassCred        = Option{levelSocket, 16}
	soTimestamp       = Option{levelSocket, 29}
	soTimestampNanos  = Option{levelSocket, 35}
	ipPacketInfo      = Option{levelIP, 8}
	ipReceiveTTL      = Option{levelIP, 12}
	ipReceiveTOS      = Option{levelIP, 13}
	ipv6ReceiveError  = Option{levelIPv6, 25}
	ipv6ReceiveInfo   = Option{levelIPv6, 49}
	ipv6ReceiveHops   = Option{levelIPv6, 51}
	ipv6ReceiveTClass = Option{levelIPv6, 66}
)

// The types of control messages that differ from the option that asks for them.
const (
	scmCredentials = 2
	ipTOS, ipTTL   = 1, 2

	ipv6PacketInfo, ipv6HopLimit, ipv6TClass = 50, 52, 67
)

const defaultTTL = 64

func (s *Socket) enabled(o Option) bool { return intAt(s.options.others[o]) != 0 }

// caller returns the credentials of the process that is making a call.
func (st *Stack) caller() Credentials {
	if st.cfg.Caller == nil {
		return Credentials{}
	}
	return st.cfg.Caller()
}

// arrival returns the time stamp of a datagram that arrives now, if the socket wants one.
func (s *Socket) arrival() (at time.Time) {
	if now := s.st.cfg.WallClock; now != nil && (s.enabled(soTimestamp) || s.enabled(soTimestampNanos)) {
		at = now()
	}
	return at
}

// control returns the ancillary data that the socket's options ask for, or nil.
func (s *Socket) control(e envelope) *Control {
	if (len(s.options.others) == 0 || !s.st.cfg.Detailed) && len(e.rights) == 0 {
		return nil
	}
	c := &Control{Rights: e.rights}
	add := func(asked Option, kind int, data []byte) {
		if s.enabled(asked) {
			c.Messages = append(c.Messages, ControlMessage{asked.Level, kind, data})
		}
	}
	if at := e.arrived; !at.IsZero() {
		seconds := slices.Clip(binary.LittleEndian.AppendUint64(nil, uint64(at.Unix())))
		add(soTimestamp, soTimestamp.Name, binary.LittleEndian.AppendUint64(seconds, uint64(at.Nanosecond()/1000)))
		add(soTimestampNanos, soTimestampNanos.Name, binary.LittleEndian.AppendUint64(seconds, uint64(at.Nanosecond())))
	}
	if s.family == Unix {
		add(soPassCred, scmCredentials, e.credentials.bytes())
		return c
	}
	device, mapped := InterfaceOf(e.to), e.to.As16()
	add(ipv6ReceiveInfo, ipv6PacketInfo, appendInt(mapped[:], device))
	if e.to.Is4() {
		add(ipPacketInfo, ipPacketInfo.Name, slices.Concat(appendInt(nil, device), e.to.AsSlice(), e.to.AsSlice()))
		add(ipReceiveTTL, ipTTL, appendInt(nil, defaultTTL))
		add(ipReceiveTOS, ipTOS, []byte{0})
	} else {
		add(ipv6ReceiveHops, ipv6HopLimit, appendInt(nil, defaultTTL))
		add(ipv6ReceiveTClass, ipv6TClass, appendInt(nil, 0))
	}
	return c
}

// The indexes of a host's network interfaces.
const (
	LoopbackInterface = 1
	EthernetInterface = 2
)

// InterfaceOf returns the index of the interface that has an address of the host.
func InterfaceOf(ip netip.Addr) int {
	if ip.IsLoopback() {
		return LoopbackInterface
	}
	return EthernetInterface
}

// ReceiveError is recvmsg(2) with MSG_ERRQUEUE. Under IP_RECVERR or IPV6_RECVERR it describes a datagram that met a closed
// port, without its data.
func (s *Socket) ReceiveError() (Message, syscall.Errno) {
	if s.refused.empty() {
		return Message{}, syscall.EAGAIN
	}
	m, _ := s.refused.pop(nil, false)
	if s.err = 0; !s.refused.empty() {
		s.err = syscall.ECONNREFUSED
	}
	// struct sock_extended_err: the error; the origin, type and code of "port unreachable"; and the host that sent it.
	cause, kind := []byte{2, 3, 3, 0}, ipReceiveError
	if m.From.IP.Addr().Unmap().Is6() {
		cause = []byte{3, 1, 4, 0}
	}
	if s.family == Inet6 {
		kind = ipv6ReceiveError
	}
	offender := Addr{Family: s.family, IP: netip.AddrPortFrom(m.From.IP.Addr(), 0)}
	data := slices.Concat(appendInt(nil, int(syscall.ECONNREFUSED)), cause, make([]byte, 8), offender.Sockaddr())
	m.Control = &Control{Messages: []ControlMessage{{kind.Level, kind.Name, data}}}
	return m, 0
}

func appendInts(b []byte, all ...int) []byte {
	for _, n := range all {
		b = appendInt(b, n)
	}
	return b
}

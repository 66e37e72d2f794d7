package socket

import (
	"encoding/binary"
	"maps"
	"slices"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/net/simnet"
)

// Option names a socket option.
type Option struct{ Level, Name int }

const (
	levelIP     = 0
	levelSocket = 1
	levelTCP    = 6
	levelIPv6   = 41
)

// The options that have an effect. All others are stored, and read back as they were set.
var (
	ReuseAddr      = Option{levelSocket, 2}
	PendingError   = Option{levelSocket, 4}
	SendBuffer     = Option{levelSocket, 7}
	ReceiveBuffer  = Option{levelSocket, 8}
	KeepAlive      = Option{levelSocket, 9}
	ReusePort      = Option{levelSocket, 15}
	KeepIdle       = Option{levelTCP, 4}
	KeepInterval   = Option{levelTCP, 5}
	KeepCount      = Option{levelTCP, 6}
	V6Only         = Option{levelIPv6, 26}
	NoDelay        = Option{levelTCP, 1} // only read back: no write is ever delayed
	soType         = Option{levelSocket, 3}
	soLinger       = Option{levelSocket, 13}
	soPeerCred     = Option{levelSocket, 17}
	soReceiveTime  = Option{levelSocket, 20}
	soSendTime     = Option{levelSocket, 21}
	soAcceptConn   = Option{levelSocket, 30}
	soProtocol     = Option{levelSocket, 38}
	soDomain       = Option{levelSocket, 39}
	tcpUserTimeout = Option{levelTCP, 18}
	ipReceiveError = Option{levelIP, 11}
)

// Linger is SO_LINGER. With zero seconds, Close resets the connection. Close never blocks.
type Linger struct {
	On      bool
	Seconds int
}

type options struct {
	reuseAddr, reusePort, v6Only, receiveErrors bool
	sendBuffer, receiveBuffer                   int
	linger                                      Linger
	keepAlive                                   simnet.KeepAlive
	others                                      map[Option][]byte
}

// MaxBuffer caps the size that a program asks for a buffer. Linux then doubles it.
const MaxBuffer = 212992

// Other limits of Linux.
const (
	minSendBuffer    = 4608
	minReceiveBuffer = 2304
	maxKeepSeconds   = 32767
	maxKeepCount     = 127
)

func defaultOptions(family Family, typ Type) options {
	o := options{sendBuffer: MaxBuffer, receiveBuffer: MaxBuffer}
	if typ == Stream && family != Unix {
		o.sendBuffer, o.receiveBuffer = 87040, 131072
		o.keepAlive = simnet.KeepAlive{Idle: 2 * time.Hour, Interval: 75 * time.Second, Count: 9}
	}
	return o
}

func (o options) clone() options {
	o.others = maps.Clone(o.others)
	return o
}

// checkLevel returns the error for an option of a protocol that the socket does not have.
func (s *Socket) checkLevel(o Option, missing syscall.Errno) syscall.Errno {
	switch {
	case o.Level == levelSocket:
	case s.family == Unix, o.Level == levelMPTCP && s.st.cfg.Detailed: // every connection has fallen back to TCP
		return syscall.EOPNOTSUPP
	case o.Level == levelTCP && s.typ != Stream && s.family == Inet6:
		return syscall.ENOPROTOOPT
	case o.Level == levelTCP && s.typ != Stream, o.Level == levelIPv6 && s.family != Inet6:
		return missing
	}
	return 0
}

// SetOption is setsockopt(2).
func (s *Socket) SetOption(o Option, value []byte) syscall.Errno {
	if errno := s.checkLevel(o, syscall.ENOPROTOOPT); errno != 0 {
		return errno
	}
	switch {
	case len(value) < 4 && o.Level != levelIP, len(value) < optionSize(o) && o.Level == levelSocket:
		return syscall.EINVAL
	case o == soLinger:
		s.SetLinger(Linger{intAt(value) != 0, intAt(value[4:])})
		return 0
	}
	known, errno := s.setInt(o, intAt(value))
	if !known {
		if s.options.others == nil {
			s.options.others = map[Option][]byte{}
		}
		s.options.others[o] = slices.Clone(value)
	}
	return errno
}

// SetInt is SetOption for an option whose value is an int.
func (s *Socket) SetInt(o Option, n int) syscall.Errno { return s.SetOption(o, appendInt(nil, n)) }

// SetLinger sets SO_LINGER.
func (s *Socket) SetLinger(l Linger) {
	if !l.On {
		l.Seconds = s.options.linger.Seconds
	}
	s.options.linger = l
}

func (s *Socket) setInt(o Option, n int) (known bool, errno syscall.Errno) {
	switch opts := &s.options; o {
	case ReuseAddr:
		opts.reuseAddr = n != 0
	case ReusePort:
		opts.reusePort = n != 0
	case ipReceiveError:
		opts.receiveErrors = n != 0
	case SendBuffer:
		opts.sendBuffer = max(2*int(min(uint(n), MaxBuffer)), minSendBuffer)
	case ReceiveBuffer:
		opts.receiveBuffer = max(2*int(min(uint(n), MaxBuffer)), minReceiveBuffer)
	case V6Only:
		if s.hasPort {
			return true, syscall.EINVAL
		}
		opts.v6Only = n != 0
	case KeepAlive, KeepIdle, KeepInterval, KeepCount, tcpUserTimeout:
		return true, s.setKeepAlive(o, n)
	case soType, PendingError, soAcceptConn, soProtocol, soDomain, soPeerCred:
		return true, syscall.ENOPROTOOPT
	default:
		return false, 0
	}
	return true, 0
}

func (s *Socket) setKeepAlive(o Option, n int) syscall.Errno {
	switch k := &s.options.keepAlive; {
	case o == KeepAlive:
		k.Enable = n != 0
	case o == KeepIdle && 1 <= n && n <= maxKeepSeconds:
		k.Idle = time.Duration(n) * time.Second
	case o == KeepInterval && 1 <= n && n <= maxKeepSeconds:
		k.Interval = time.Duration(n) * time.Second
	case o == KeepCount && 1 <= n && n <= maxKeepCount:
		k.Count = n
	case o == tcpUserTimeout && n >= 0:
		k.UserTimeout = time.Duration(n) * time.Millisecond
	default:
		return syscall.EINVAL
	}
	s.st.reprobe()
	return 0
}

// GetOption is getsockopt(2).
func (s *Socket) GetOption(o Option) ([]byte, syscall.Errno) {
	if errno := s.checkLevel(o, syscall.EOPNOTSUPP); errno != 0 {
		return nil, errno
	}
	if l := s.options.linger; o == soLinger {
		return appendInt(appendInt(nil, boolInt(l.On)), l.Seconds), 0
	}
	if n, known := s.getInt(o); known {
		return appendInt(nil, n), 0
	}
	if value, ok := s.options.others[o]; ok {
		return slices.Clone(value), 0
	}
	return s.unset(o), 0
}

func (s *Socket) getInt(o Option) (n int, known bool) {
	switch opts := &s.options; o {
	case PendingError:
		n = int(s.takeError())
	case soType:
		n = int(s.typ)
	case soDomain:
		n = int(s.family)
	case soProtocol:
		n = boolInt(s.family != Unix) * [...]int{Stream: 6, Datagram: 17, SeqPacket: 0}[s.typ]
	case soAcceptConn:
		n = boolInt(s.state == listening)
	case ReuseAddr:
		n = boolInt(opts.reuseAddr)
	case ReusePort:
		n = boolInt(opts.reusePort)
	case ipReceiveError:
		n = boolInt(opts.receiveErrors)
	case V6Only:
		n = boolInt(opts.v6Only)
	case SendBuffer:
		n = opts.sendBuffer
	case ReceiveBuffer:
		n = opts.receiveBuffer
	case KeepAlive:
		n = boolInt(opts.keepAlive.Enable)
	case KeepIdle:
		n = int(opts.keepAlive.Idle / time.Second)
	case KeepInterval:
		n = int(opts.keepAlive.Interval / time.Second)
	case KeepCount:
		n = opts.keepAlive.Count
	case tcpUserTimeout:
		n = int(opts.keepAlive.UserTimeout / time.Millisecond)
	default:
		return 0, false
	}
	return n, true
}

// Timeouts returns SO_RCVTIMEO and SO_SNDTIMEO, which the front end applies to blocking calls. Zero is no timeout.
func (s *Socket) Timeouts() (receive, send time.Duration) {
	return timeval(s.options.others[soReceiveTime]), timeval(s.options.others[soSendTime])
}

func timeval(b []byte) time.Duration {
	if b == nil {
		return 0
	}
	return time.Duration(binary.LittleEndian.Uint64(b))*time.Second + time.Duration(binary.LittleEndian.Uint64(b[8:]))*time.Microsecond
}

func optionSize(o Option) int {
	switch o {
	case soLinger:
		return 8
	case soReceiveTime, soSendTime:
		return 16
	}
	return 4
}

func intAt(b []byte) int {
	var word [4]byte
	copy(word[:], b)
	return int(int32(binary.LittleEndian.Uint32(word[:])))
}

func appendInt(b []byte, n int) []byte { return binary.LittleEndian.AppendUint32(b, uint32(n)) }

func boolInt(b bool) int {
	if b {
		return 1
	}
	return 0
}

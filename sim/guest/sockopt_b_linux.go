//go:build zoobreak_exact && !386

package guest

import (
	"encoding/binary"
	"syscall"
	"time"
)

// sockopt names a socket option.
type sockopt struct{ level, name int }

var (
	soKeepAlive    = sockopt{syscall.SOL_SOCKET, syscall.SO_KEEPALIVE}
	tcpKeepIdle    = sockopt{syscall.IPPROTO_TCP, syscall.TCP_KEEPIDLE}
	tcpKeepIntvl   = sockopt{syscall.IPPROTO_TCP, syscall.TCP_KEEPINTVL}
	tcpKeepCnt     = sockopt{syscall.IPPROTO_TCP, syscall.TCP_KEEPCNT}
	tcpUserTimeout = sockopt{syscall.IPPROTO_TCP, 18}
)

// setsockopt accepts every option. Those that it does not know change nothing.
func (o *socketOptions) setsockopt(option sockopt, value []byte) syscall.Errno {
	var n int
	if len(value) >= 4 {
		n = int(int32(binary.NativeEndian.Uint32(value)))
	}
	k, valid := o.get(), n > 0
	switch option {
	case soKeepAlive:
		k.Enable, valid = n != 0, true
	case tcpKeepIdle:
		k.Idle = time.Duration(n) * time.Second
	case tcpKeepIntvl:
		k.Interval = time.Duration(n) * time.Second
	case tcpKeepCnt:
		k.Count = n
	case tcpUserTimeout:
		k.UserTimeout, valid = time.Duration(n)*time.Millisecond, n >= 0
	default:
		return 0
	}
	if !valid || len(value) < 4 || max(k.Idle, k.Interval) > maxKeepAlive {
		return syscall.EINVAL
	}
	o.set(k)
	return 0
}

// getsockopt gives 0 for an option that it does not know, so SO_ERROR says that all is well.
func (o *socketOptions) getsockopt(option sockopt, value []byte) {
	k, n := o.get(), 0
	switch option {
	case soKeepAlive:
		if k.Enable {
			n = 1
		}
	case tcpKeepIdle:
		n = int(k.Idle / time.Second)
	case tcpKeepIntvl:
		n = int(k.Interval / time.Second)
	case tcpKeepCnt:
		n = k.Count
	case tcpUserTimeout:
		n = int(k.UserTimeout / time.Millisecond)
	}
	if clear(value); len(value) >= 4 {
		binary.NativeEndian.PutUint32(value, uint32(n))
	}
}

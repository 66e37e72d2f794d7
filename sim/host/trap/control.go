//go:build linux && (amd64 || arm64)

package trap

import (
	"encoding/binary"
	"net/netip"
	"slices"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child"
)

// The control messages of sendmsg and recvmsg. A descriptor is passed as its simulated description, so the receiver gets
// no real descriptor, and can do nothing with it that the sender could not.

const (
	maxPassedFiles = 253 // in one message
	maxControlSize = 128 << 10
)

func (t *thread) credentials() socket.Credentials {
	return socket.Credentials{PID: t.process.id, UID: int(t.uids[effectiveID]), GID: int(t.gids[effectiveID])}
}

// passedFile is a description in flight, which counts as one of its references.
type passedFile struct {
	*description
	host   *host
	sender *process // nil once a socket has taken it
}

// Release implements socket.Right.
func (f *passedFile) Release() {
	f.host.passed = slices.DeleteFunc(f.host.passed, func(o *passedFile) bool { return o == f })
	if f.references--; f.references == 0 {
		f.close()
	}
}

func releaseAll(rights []socket.Right) {
	for _, r := range rights {
		r.Release()
	}
}

// releaseUnsent drops the files that a process was waiting to send when it ended.
func (p *process) releaseUnsent() {
	for _, f := range slices.Clone(p.host.passed) {
		if f.sender == p {
			f.Release()
		}
	}
}

// enclose reads the control messages that a call sends. Like Linux, it skips those of other protocols.
func (t *thread) enclose(e *socket.Enclosure, s *socketFile, control segment) syscall.Errno {
	if control.size > maxControlSize {
		return syscall.ENOBUFS
	}
	for b := t.bytes(control.address, int(control.size)); len(b) >= syscall.SizeofCmsghdr && !t.faulted; {
		size, level, kind := binary.LittleEndian.Uint64(b), binary.LittleEndian.Uint32(b[8:]), binary.LittleEndian.Uint32(b[12:])
		if size < syscall.SizeofCmsghdr || size > uint64(len(b)) {
			return syscall.EINVAL
		}
		var errno syscall.Errno
		switch data := b[syscall.SizeofCmsghdr:size]; {
		case s.Family() != socket.Unix:
			errno = encloseSource(e, level, kind, data)
		case level != syscall.SOL_SOCKET:
		case kind == syscall.SCM_RIGHTS:
			errno = t.encloseFiles(e, data)
		case kind == syscall.SCM_CREDENTIALS && len(data) == syscall.SizeofUcred:
			errno = t.checkCredentials(data)
		default:
			errno = syscall.EINVAL
		}
		if errno != 0 {
			return errno
		}
		b = b[min(alignControl(int(size)), len(b)):]
	}
	return 0
}

func alignControl(size int) int { return (size + 7) &^ 7 }

func encloseSource(e *socket.Enclosure, level, kind uint32, data []byte) syscall.Errno {
	size, from, to := syscall.SizeofInet4Pktinfo, 4, 8
	if level == syscall.IPPROTO_IPV6 && kind == syscall.IPV6_PKTINFO {
		size, from, to = syscall.SizeofInet6Pktinfo, 0, 16
	} else if level != syscall.IPPROTO_IP || kind != syscall.IP_PKTINFO {
		return 0
	}
	if len(data) < size {
		return syscall.EINVAL
	}
	e.Source, _ = netip.AddrFromSlice(data[from:to])
	return 0
}

func (t *thread) encloseFiles(e *socket.Enclosure, numbers []byte) syscall.Errno {
	if len(e.Rights)+len(numbers)/4 > maxPassedFiles {
		return syscall.EINVAL
	}
	for ; len(numbers) >= 4; numbers = numbers[4:] {
		d, errno := t.original(int(int32(binary.LittleEndian.Uint32(numbers))))
		if errno != 0 {
			return errno
		}
		d.references++
		f := &passedFile{description: d, host: t.host, sender: t.process}
		t.host.passed, e.Rights = append(t.host.passed, f), append(e.Rights, f)
	}
	return 0
}

// checkCredentials lets a process claim only its own, which every message has anyway.
func (t *thread) checkCredentials(claimed []byte) syscall.Errno {
	own := t.credentials()
	if !slices.Equal(claimed, child.Bytes([]int32{int32(own.PID), int32(own.UID), int32(own.GID)})) {
		return syscall.EPERM
	}
	return 0
}

// putControl stores the control messages that fit, and opens the descriptors among them. It closes the other passed files.
func (t *thread) putControl(to segment, c *socket.Control, flags int) (used int, truncated bool) {
	if c == nil {
		return 0, false
	}
	var b []byte
	room := int(min(to.size, maxControlSize))
	add := func(m socket.ControlMessage) {
		size := min(syscall.SizeofCmsghdr+len(m.Data), room-len(b))
		if truncated = truncated || size < syscall.SizeofCmsghdr+len(m.Data); size >= syscall.SizeofCmsghdr {
			header := child.Bytes([]syscall.Cmsghdr{{Len: uint64(size), Level: int32(m.Level), Type: int32(m.Type)}})
			b = slices.Concat(b, header, m.Data, make([]byte, 7))[:min(len(b)+alignControl(size), room)]
		}
	}
	for _, m := range c.Messages {
		add(m)
	}
	fit := max(0, room-len(b)-syscall.SizeofCmsghdr) / 4
	opened := t.openPassed(c.Rights[:min(len(c.Rights), fit)], flags&syscall.MSG_CMSG_CLOEXEC != 0)
	if len(opened) > 0 {
		add(socket.ControlMessage{Level: syscall.SOL_SOCKET, Type: syscall.SCM_RIGHTS, Data: child.Bytes(opened)})
	}
	if flags&syscall.MSG_PEEK == 0 {
		releaseAll(c.Rights)
	}
	t.put(to.address, b)
	return len(b), truncated || len(opened) < len(c.Rights)
}

// openPassed gives descriptors to passed files, as long as the process has free ones.
func (t *thread) openPassed(rights []socket.Right, closeOnExec bool) (opened []int32) {
	for _, r := range rights {
		fd := t.process.install(r.(*passedFile).description, 0, closeOnExec)
		if fd < 0 {
			break
		}
		opened = append(opened, int32(fd))
	}
	return opened
}

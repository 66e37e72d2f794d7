//go:build linux && (amd64 || arm64)

package trap

import (
	"syscall"

	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
)

// The calls that send and receive on a socket.

// message is where a call keeps what it sends or receives.
type message struct {
	data           segments
	name, nameSize uint64 // addresses
	control        segment
	header         uint64 // the address of a struct msghdr, or 0
}

// messageHeader is struct msghdr.
type messageHeader struct {
	name           uint64
	nameSize       int32
	data, dataSize uint64
	control        segment
	_              int32 // flags
}

// The offsets of the fields of struct msghdr that recvmsg sets, and the layout of struct mmsghdr.
const nameSizeField, controlSizeField, flagsField, lengthField, multiHeaderSize = 8, 40, 48, 56, 64

// maxMessages bounds the messages of one call of sendmmsg or recvmmsg.
const maxMessages = 1024

// outgoing is a message that a call sends.
type outgoing struct {
	data      []byte
	to        socket.Addr // zero on a connected socket
	enclosure socket.Enclosure
}

// destination reads the address of a message, which may have none.
func (t *thread) destination(at uint64, size int) (socket.Addr, syscall.Errno) {
	if at == 0 || size == 0 {
		return socket.Addr{}, 0
	}
	return t.address(at, size)
}

func (t *thread) sendto(d *description, s *socketFile) result {
	t.learnMessage(writing)
	to, errno := t.destination(t.Args[4], t.int(5))
	if errno != 0 {
		return fail(errno)
	}
	return t.transmit(d, s, &outgoing{data: t.gather(t.buffer()), to: to}, t.int(3))
}

func (t *thread) sendmsg(d *description, s *socketFile) result {
	return t.sendMessage(d, s, t.int(2), func(r result) result { return r })
}

// sendmmsg waits only for the first message, and sends as many of the others as there is room for.
func (t *thread) sendmmsg(d *description, s *socketFile) result {
	return t.sendMessages(d, s, min(t.int(2), maxMessages))
}

func (t *thread) sendMessages(d *description, s *socketFile, limit int) result {
	if limit <= 0 {
		return 0
	}
	return t.sendMessage(d, s, t.int(3), func(r result) result {
		if r < 0 {
			return r
		}
		sent, header := 0, t.Args[1]
		for ; r >= 0; header += multiHeaderSize {
			store(t, header+lengthField, int32(r))
			if sent++; sent == limit || int(r) < t.messageAt(header).data.size() {
				break
			}
			r = t.sendAtOnce(s, header+multiHeaderSize)
		}
		return result(sent)
	})
}

func (t *thread) sendAtOnce(s *socketFile, header uint64) result {
	o, errno := t.outgoingAt(s, header)
	defer o.release()
	if errno != 0 || t.faulted {
		return fail(syscall.EINVAL)
	}
	return count(o.sendPart(s, o.data))
}

// sendMessage sends the message of argument 1. Then gets the result, and returns that of the call.
func (t *thread) sendMessage(d *description, s *socketFile, flags int, then func(result) result) result {
	o, errno := t.outgoingAt(s, t.Args[1])
	t.epilogue = func(r result) result {
		o.release()
		return then(r)
	}
	if errno != 0 {
		return fail(errno)
	}
	return t.transmit(d, s, o, flags)
}

// outgoingAt reads a struct msghdr. The message must be released, also after an error.
func (t *thread) outgoingAt(s *socketFile, header uint64) (o *outgoing, errno syscall.Errno) {
	h := load[messageHeader](t, header)
	o = &outgoing{data: t.gather(t.segments(h.data, int(h.dataSize)))}
	if o.to, errno = t.destination(h.name, int(h.nameSize)); errno != 0 {
		return o, errno
	}
	return o, t.enclose(&o.enclosure, s, h.control)
}

// sendPart makes one attempt. The rights are the socket's once it has taken any data.
func (o *outgoing) sendPart(s *socketFile, b []byte) (int, syscall.Errno) {
	n, errno := s.SendWith(b, o.to, o.enclosure)
	if errno == 0 && (n > 0 || s.Type() != socket.Stream) {
		for _, r := range o.enclosure.Rights {
			r.(*passedFile).sender = nil
		}
		o.enclosure.Rights = nil
	}
	return n, errno
}

// release drops the rights that were not sent.
func (o *outgoing) release() { releaseAll(o.enclosure.Rights) }

func (t *thread) transmit(d *description, s *socketFile, o *outgoing, flags int) result {
	if t.faulted {
		return fail(syscall.EFAULT)
	}
	if r := t.reader(); r != nil && s.Family() != socket.Unix {
		r.Sends(t.stopped(), o.data)
	}
	if flags&syscall.MSG_OOB != 0 && !t.host.rules.UrgentDataUnnoticed {
		t.host.guest.refused(t.newRefusal("has sent urgent data, which arrives as ordinary data here", doWithout, 0))
	}
	send := func() result {
		_, timeout := s.Timeouts()
		blocks, raises := d.blocks() && flags&syscall.MSG_DONTWAIT == 0, flags&syscall.MSG_NOSIGNAL == 0
		return t.writeAll(o.data, blocks, t.within(timeout), raises, func(b []byte) (int, syscall.Errno) { return o.sendPart(s, b) })
	}
	if s.Family() == socket.Unix {
		return send()
	}
	if t.host.isSlowOn(s) {
		return t.awaitCPU(func() result { return t.atPoint(fault.OnNetWrite, "", send) })
	}
	return t.atPoint(fault.OnNetWrite, "", send)
}

func (t *thread) recvfrom(d *description, s *socketFile) result {
	t.learnMessage(reading)
	return t.receive(d, s, message{data: t.buffer(), name: t.Args[4], nameSize: t.Args[5]}, t.int(3))
}

func (t *thread) recvmsg(d *description, s *socketFile) result {
	return t.receive(d, s, t.messageAt(t.Args[1]), t.int(2))
}

// recvmmsg looks at its timeout only after each message, as Linux does.
func (t *thread) recvmmsg(d *description, s *socketFile) result {
	const waitForOne = 0x10000
	timeout, _ := s.Timeouts()
	flags, deadline, enough := t.int(3), t.within(timeout), t.after(t.Args[4], nanos)
	blocks := d.blocks() && flags&(syscall.MSG_DONTWAIT|syscall.MSG_ERRQUEUE) == 0
	received := 0
	return t.untilReady(blocks, deadline, func() result {
		for received < min(t.int(2), maxMessages) && (received == 0 || t.host.now() < enough) {
			if events := s.Ready(); received > 0 && flags&syscall.MSG_ERRQUEUE == 0 && events&(socket.Error|socket.Readable) != socket.Readable {
				if blocks && flags&waitForOne == 0 && events&socket.Error == 0 && !t.signaled && t.host.now() < deadline {
					return fail(syscall.EAGAIN)
				}
				break // an error is left for the next call
			}
			header := t.Args[1] + uint64(received)*multiHeaderSize
			switch r := t.receiveAtOnce(s, t.messageAt(header), flags, blocks); {
			case r < 0 && received == 0:
				return r
			case r < 0:
				return result(received)
			default:
				store(t, header+lengthField, int32(r))
				received++
			}
		}
		return result(received)
	})
}

func (t *thread) messageAt(address uint64) message {
	h := load[messageHeader](t, address)
	return message{data: t.segments(h.data, int(h.dataSize)), name: h.name, nameSize: address + nameSizeField, control: h.control, header: address}
}

// incoming is a message that a call has received.
type incoming struct {
	data    []byte // the part that fits
	size    int
	from    []byte
	control *socket.Control
}

// deliverTo stores a received message, and returns the result of the call.
func (t *thread) deliverTo(m message, in incoming, flags int) result {
	t.scatter(m.data, in.data)
	if m.name != 0 {
		t.putSized(in.from, m.name, m.nameSize)
	}
	used, truncated := t.putControl(m.control, in.control, flags)
	if m.header != 0 {
		store(t, m.header+controlSizeField, uint64(used))
		store(t, m.header+flagsField, bitIf(in.size > len(in.data), syscall.MSG_TRUNC)|bitIf(truncated, syscall.MSG_CTRUNC)|
			uint32(flags&(syscall.MSG_ERRQUEUE|syscall.MSG_CMSG_CLOEXEC)))
	}
	if flags&syscall.MSG_TRUNC != 0 {
		return result(in.size)
	}
	return result(len(in.data))
}

func (t *thread) receive(d *description, s *socketFile, m message, flags int) result {
	if flags&syscall.MSG_OOB != 0 {
		return fail(syscall.EAGAIN)
	}
	timeout, _ := s.Timeouts()
	blocks, deadline := d.blocks() && flags&(syscall.MSG_DONTWAIT|syscall.MSG_ERRQUEUE) == 0, t.within(timeout)
	if blocks && flags&(syscall.MSG_WAITALL|syscall.MSG_PEEK) == syscall.MSG_WAITALL && s.Type() == socket.Stream {
		return t.receiveAll(s, m, flags, deadline)
	}
	return t.untilReady(blocks, deadline, func() result { return t.receiveAtOnce(s, m, flags, blocks) })
}

// receiveAtOnce makes one attempt, for a call that may block.
func (t *thread) receiveAtOnce(s *socketFile, m message, flags int, blocks bool) result {
	var got socket.Message
	var errno syscall.Errno
	b := t.host.scratch(m.data.size())
	if flags&syscall.MSG_ERRQUEUE != 0 {
		got, errno = s.ReceiveError()
	} else {
		got, errno = s.Receive(b, flags&syscall.MSG_PEEK != 0)
	}
	switch {
	case errno == syscall.EAGAIN && blocks && s.Ready()&socket.ReadHangUp != 0:
		return t.deliverTo(m, incoming{}, flags)
	case errno != 0:
		return fail(errno)
	}
	t.noteRead(s, got.N)
	return t.deliverTo(m, incoming{b[:got.N], max(got.Size, got.N), got.From.Sockaddr(), got.Control}, flags)
}

// receiveAll is a blocking call with MSG_WAITALL on a stream. Descriptors end it early.
func (t *thread) receiveAll(s *socketFile, m message, flags int, deadline int64) result {
	var in incoming
	return t.untilReady(true, deadline, func() result {
		for {
			b := t.host.scratch(m.data.size() - in.size)
			got, errno := s.Receive(b, false)
			if errno == syscall.EAGAIN && (in.size == 0 || !t.signaled && t.host.now() < deadline) || errno != 0 && in.size == 0 {
				return fail(errno)
			}
			if in.data, in.size = append(in.data, b[:got.N]...), in.size+got.N; got.Control != nil {
				in.control = got.Control
			}
			if got.N == 0 || got.N == len(b) || in.control != nil && len(in.control.Rights) > 0 {
				t.noteRead(s, in.size)
				return t.deliverTo(m, in, flags)
			}
		}
	})
}

package socket

import (
	"math/bits"
	"net/netip"
	"time"
)

// buffer is a receive buffer. TCP uses it for a stream. Other sockets use it for messages, of which a unix stream has one
// for each write.
type buffer struct {
	stream   []byte
	messages []message
	size     int // bytes in either
	overhead int // what the messages are charged besides their bytes
}

type message struct {
	envelope
	data     []byte
	from     Addr
	sender   *Socket // in place of from, for a unix socket: a later Bind changes the source of its messages
	overhead int
}

// envelope is what a receiver can learn from control messages.
type envelope struct {
	rights      []Right
	credentials Credentials
	to          netip.Addr
	arrived     time.Time
}

// messageOverhead is about what Linux charges to a buffer for a message, besides its data.
const messageOverhead = 768

// writeOverhead is the same for a write to a unix stream. Linux charges the memory that it allocates: a header, and a power of
// two for the data and a trailer, or whole pages.
func writeOverhead(size int) int {
	const header, trailer, page = 256, 320, 4096
	if size+trailer > page {
		return messageOverhead + -size&(page-1)
	}
	return header + 1<<bits.Len(uint(size+trailer-1)) - size
}

func (q *buffer) empty() bool { return q.size == 0 && len(q.messages) == 0 }

// charged returns how much of the buffer's limit is in use.
func (q *buffer) charged() int { return q.size + q.overhead }

func (q *buffer) firstSize() int {
	if len(q.messages) == 0 {
		return 0
	}
	return len(q.messages[0].data)
}

func (q *buffer) write(b []byte) {
	q.stream = append(q.stream, b...)
	q.size += len(b)
}

func (q *buffer) read(b []byte, peek bool) Message {
	n := copy(b, q.stream[len(q.stream)-q.size:])
	if peek {
		return Message{N: n, Size: n}
	}
	if q.size -= n; q.size <= len(q.stream)/2 { // reuse the memory of what was read
		q.stream = append(q.stream[:0], q.stream[len(q.stream)-q.size:]...)
	}
	return Message{N: n, Size: n}
}

// push takes ownership of the data.
func (q *buffer) push(m message) {
	q.messages = append(q.messages, m)
	q.size += len(m.data)
	q.overhead += m.overhead
}

func (q *buffer) dropFirst() {
	q.size -= len(q.messages[0].data)
	q.overhead -= q.messages[0].overhead
	q.messages[0] = message{}
	q.messages = q.messages[1:]
}

func (q *buffer) pop(b []byte, peek bool) (Message, envelope) {
	m := q.messages[0]
	if !peek {
		q.dropFirst()
	}
	if m.sender != nil {
		m.from = unix{m.sender}.source()
	}
	return Message{N: copy(b, m.data), Size: len(m.data), From: m.from}, m.envelope
}

// readWrites reads messages as a stream. It stops after one that has rights, and with oneSender before one of another sender.
func (q *buffer) readWrites(b []byte, peek, oneSender bool) (Message, envelope) {
	n, e := 0, q.messages[0].envelope
	for _, m := range q.messages {
		if oneSender && m.credentials != e.credentials {
			break
		}
		n += copy(b[n:], m.data)
		if e.rights = m.rights; len(e.rights) > 0 || n == len(b) {
			break
		}
	}
	if !peek {
		q.consume(n)
	}
	return Message{N: n, Size: n}, e
}

// consume drops the first bytes of the messages, and the rights that came with them.
func (q *buffer) consume(n int) {
	for {
		m := &q.messages[0]
		taken := min(n, len(m.data))
		m.data, m.rights = m.data[taken:], nil
		if q.size -= taken; len(m.data) == 0 {
			q.dropFirst()
		}
		if n -= taken; n == 0 {
			return
		}
	}
}

// discard empties the buffer. Releasing a right may close any socket, so the buffer is empty by then.
func (q *buffer) discard() {
	messages := q.messages
	*q = buffer{}
	for _, m := range messages {
		for _, r := range m.rights {
			r.Release()
		}
	}
}

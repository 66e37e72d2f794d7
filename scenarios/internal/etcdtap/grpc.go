package etcdtap

import "encoding/binary"

// preface begins what a client of HTTP/2 sends.
const preface = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"

// The parts of HTTP/2 and of gRPC's framing that matter here.
const (
	frameHeader, messageHeader = 9, 5

	dataFrame, headersFrame, resetFrame = 0, 1, 3
	endsStream, padded                  = 0x1, 0x8
)

// direction splits the bytes that go one way into the gRPC messages of each stream.
type direction struct {
	pending []byte            // less than a frame
	streams map[uint32][]byte // less than a message each
}

// read takes the next bytes. It calls got for each complete message, and ended after the last one of a stream.
func (d *direction) read(b []byte, got func(stream uint32, m message), ended func(stream uint32)) {
	for d.pending = append(d.pending, b...); len(d.pending) >= frameHeader; {
		end := frameHeader + int(binary.BigEndian.Uint32(d.pending)>>8)
		if len(d.pending) < end {
			return
		}
		kind, flags, stream := d.pending[3], d.pending[4], binary.BigEndian.Uint32(d.pending[5:])&^(1<<31)
		payload := d.pending[frameHeader:end]
		d.pending = d.pending[end:]
		if kind == dataFrame {
			if flags&padded != 0 && len(payload) > 0 {
				payload = payload[1:max(len(payload)-int(payload[0]), 1)]
			}
			d.data(stream, payload, got)
		}
		if kind == resetFrame || kind <= headersFrame && flags&endsStream != 0 {
			delete(d.streams, stream)
			ended(stream)
		}
	}
}

func (d *direction) data(stream uint32, payload []byte, got func(uint32, message)) {
	b := append(d.streams[stream], payload...)
	for len(b) >= messageHeader {
		end := messageHeader + int64(binary.BigEndian.Uint32(b[1:]))
		if int64(len(b)) < end {
			break
		}
		if compressed := b[0] != 0; !compressed {
			got(stream, b[messageHeader:end])
		}
		b = b[end:]
	}
	if d.streams == nil {
		d.streams = map[uint32][]byte{}
	}
	d.streams[stream] = b
}

// message is an encoded protocol buffer. A field that is absent, or that follows malformed bytes, reads as zero.
type message []byte

// each calls f for each value of a field, which is a number or bytes.
func (m message) each(field uint64, f func(number int64, bytes message)) {
	const varint, delimited = 0, 2 // etcd's messages have no other wire type
	for len(m) > 0 {
		tag, n := binary.Uvarint(m)
		if n <= 0 {
			return
		}
		value, size := binary.Uvarint(m[n:])
		if size <= 0 {
			return
		}
		var bytes message
		switch m = m[n+size:]; {
		case tag&7 == delimited && value <= uint64(len(m)):
			bytes, m, value = m[:value], m[value:], 0
		case tag&7 != varint:
			return
		}
		if tag>>3 == field {
			f(int64(value), bytes)
		}
	}
}

func (m message) number(field uint64) (last int64) {
	m.each(field, func(n int64, _ message) { last = n })
	return last
}

// part returns the first value of a field that is bytes or a message, or nil.
func (m message) part(field uint64) (first message) {
	m.each(field, func(_ int64, b message) {
		if first == nil {
			first = b
		}
	})
	return first
}

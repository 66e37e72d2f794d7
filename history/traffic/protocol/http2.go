package protocol

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

const http2Preface = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"

// The types and flags of frames, from RFC 9113.
const (
	frameData, frameHeaders, frameReset, frameContinuation = 0, 1, 3, 9
	endsStream, endsHeaders, padded, hasPriority           = 0x1, 0x4, 0x8, 0x20
)

// http2Half is what one side has sent on one stream of an HTTP/2 connection.
type http2Half struct {
	headers map[string]string // with the trailers
	bodies  []http2Body
	began   int // the offset after its first frame
	ended   int // the offset after its last frame, or 0
	reset   bool
}

// http2Body is the payload of a DATA frame.
type http2Body struct {
	data []byte
	end  int
}

// http2Halves returns what a side has sent from an offset on, by stream. It stops at a frame that it cannot read.
func http2Halves(data []byte, offset int) map[uint32]*http2Half {
	const headerSize = 9
	all := map[uint32]*http2Half{}
	var table hpackTable
	var block []byte
	for len(data)-offset >= headerSize {
		frame := data[offset:]
		size, kind, flags := int(binary.BigEndian.Uint32(frame)>>8), frame[3], frame[4]
		if offset += headerSize + size; offset > len(data) {
			break
		}
		id, payload := binary.BigEndian.Uint32(frame[5:]), frame[headerSize:headerSize+size]
		if all[id] == nil {
			all[id] = &http2Half{headers: map[string]string{}, began: offset}
		}
		h := all[id]
		switch kind {
		case frameData:
			if body := unpadded(payload, flags&padded); len(body) > 0 {
				h.bodies = append(h.bodies, http2Body{body, offset})
			}
		case frameHeaders:
			block = slices.Clone(unpadded(payload, flags))
		case frameContinuation:
			block = append(block, payload...)
		case frameReset:
			h.reset = h.ended == 0
		default:
			continue
		}
		if (kind == frameHeaders || kind == frameContinuation) && flags&endsHeaders != 0 && !table.decode(block, h.headers) {
			break
		}
		if flags&endsStream != 0 || h.reset {
			h.ended = offset
		}
	}
	return all
}

func unpadded(payload []byte, flags byte) []byte {
	const prioritySize = 5
	if flags&padded != 0 && len(payload) > 0 {
		payload = payload[1:max(1, len(payload)-int(payload[0]))]
	}
	if flags&hasPriority != 0 {
		payload = payload[min(len(payload), prioritySize):]
	}
	return payload
}

// http2Calls returns the calls of a connection of HTTP/2 without TLS. A stream that the dialer keeps open, or on which
// the listener goes on sending, gives a one-way call for each message.
func (s *stream) http2Calls() (all []*Call) {
	if !bytes.HasPrefix(s.dialer.data, []byte(http2Preface)) {
		return nil
	}
	requests, replies := http2Halves(s.dialer.data, len(http2Preface)), http2Halves(s.listener.data, 0)
	for _, id := range sorting.Keys(requests) {
		q, r := requests[id], cmp.Or(replies[id], &http2Half{})
		if q.headers[":path"] == "" {
			continue
		}
		name := q.headers[":method"] + " " + q.headers[":path"]
		if q.isGRPC() {
			name = "gRPC " + q.headers[":path"]
		}
		if q.isGRPC() && (q.ended == 0 || q.reset || len(q.bodies) > 1 || len(r.bodies) > 1) {
			all = append(append(all, s.streamed(&s.dialer, name, q)...), s.streamed(&s.listener, name, r)...)
			continue
		}
		c := s.call(&s.dialer, s.dialer.messageAt(name+" "+q.firstBody(), q.began))
		c.Decoded = true
		if r.ended > 0 || len(r.bodies) > 0 {
			status, failed := r.status()
			reply := s.listener.messageAt(status+" "+r.firstBody(), cmp.Or(r.ended, r.began))
			c.Reply, c.Failed = &reply, failed
		}
		all = append(all, c)
	}
	return all
}

func (s *stream) streamed(by *side, name string, h *http2Half) (all []*Call) {
	for _, b := range h.bodies {
		c := s.call(by, by.messageAt(name+" (stream) "+grpcText(b.data), b.end))
		c.Decoded, c.OneWay = true, true
		all = append(all, c)
	}
	return all
}

// messageAt returns a message with the times of the write that ends at an offset.
func (d *side) messageAt(text string, end int) Message {
	w := d.writeUpTo(end)
	return Message{Text: line(text), Sent: w.sent, Began: w.began, Arrived: w.arrived}
}

func (h *http2Half) isGRPC() bool {
	return strings.HasPrefix(h.headers["content-type"], "application/grpc")
}

func (h *http2Half) firstBody() string {
	switch {
	case len(h.bodies) == 0:
		return ""
	case h.isGRPC():
		return grpcText(h.bodies[0].data)
	}
	return value(h.bodies[0].data)
}

func (h *http2Half) status() (text string, failed bool) {
	code := h.headers["grpc-status"]
	switch {
	case h.reset:
		return "the stream is reset", true
	case !h.isGRPC():
		return h.headers[":status"], strings.HasPrefix(h.headers[":status"], "5")
	case code == "" || code == "0":
		return "OK", false
	}
	return "status " + code + " " + value([]byte(h.headers["grpc-message"])), true
}

// grpcText shows a message without its schema.
func grpcText(data []byte) string {
	const prefixSize = 5
	message := data[min(len(data), prefixSize):]
	if text, ok := protobufText(message, 0); ok {
		return shorten(text, maxValue)
	}
	return value(message)
}

// protobufText lists the fields by number, as protoc --decode_raw does. It reports false for bytes that are no message.
func protobufText(b []byte, depth int) (string, bool) {
	const varint, fixed64, delimited, fixed32, maxDepth = 0, 1, 2, 5, 4
	var fields []string
	for len(b) > 0 {
		tag, n := binary.Uvarint(b)
		if n <= 0 || tag>>3 == 0 || depth > maxDepth {
			return "", false
		}
		b = b[n:]
		number, size := binary.Uvarint(b)
		text := strconv.FormatUint(number, 10)
		switch kind := tag & 7; {
		case kind == varint && size > 0:
		case kind == fixed64 && len(b) >= 8:
			text, size = fmt.Sprintf("%#x", binary.LittleEndian.Uint64(b)), 8
		case kind == fixed32 && len(b) >= 4:
			text, size = fmt.Sprintf("%#x", binary.LittleEndian.Uint32(b)), 4
		case kind == delimited && size > 0 && number <= uint64(len(b)-size):
			text, size = delimitedText(b[size:][:number], depth+1), size+int(number)
		default:
			return "", false
		}
		fields, b = append(fields, fmt.Sprint(tag>>3, ":", text)), b[size:]
	}
	return "{" + strings.Join(fields, " ") + "}", true
}

func delimitedText(b []byte, depth int) string {
	if isText(b) && !bytes.HasPrefix(b, []byte("\n")) { // which is the tag of a first field
		return strconv.Quote(string(b))
	}
	if text, ok := protobufText(b, depth); ok {
		return text
	}
	return value(b)
}

package pcapng

import (
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"net/netip"

	"github.com/zoobreak/zoobreak/net/capture"
)

var errForeign = errors.New("it is damaged, or another program has written it")

// Decode reads a file that Encode has written. The payloads share its memory.
func Decode(file []byte) (*capture.Capture, error) {
	if len(file) < 4 || order.Uint32(file) != sectionBlock {
		return nil, errForeign
	}
	c := &capture.Capture{}
	for at := 0; at < len(file); {
		length, ok := readBlock(c, file[at:])
		if !ok {
			return nil, fmt.Errorf("at byte %d: %w", at, errForeign)
		}
		at += length
	}
	return c, nil
}

func readBlock(c *capture.Capture, b []byte) (length int, ok bool) {
	if len(b) < 12 {
		return 0, false
	}
	if length = int(order.Uint32(b[4:])); length < 12 || length > len(b) {
		return 0, false
	}
	switch body := b[8 : length-4]; order.Uint32(b) {
	case sectionBlock:
		n, err := binary.Decode(body, order, &sectionHeader{})
		return length, err == nil && json.Unmarshal(localValue(body[n:]), c) == nil
	case packetBlock:
		p, ok := readPacket(body)
		c.Packets = append(c.Packets, p)
		return length, ok
	}
	return length, true
}

func readPacket(body []byte) (p capture.Packet, ok bool) {
	var h packetHeader
	n, err := binary.Decode(body, order, &h)
	if err != nil || int64(h.Captured)+3 > int64(len(body)-n) {
		return p, false
	}
	frame, options := body[n:][:h.Captured], body[n:][(h.Captured+3)&^3:]
	var a annex
	if _, err := binary.Decode(localValue(options), order, &a); err != nil {
		return p, false
	}
	headers := ipSize + tcpSize
	if a.Kind == capture.Datagram {
		headers = ipSize + udpSize
	}
	var ip ipHeader
	if _, err := binary.Decode(frame, order, &ip); err != nil || len(frame) < headers || h.Original < h.Captured {
		return p, false
	}
	p = capture.Packet{
		Kind: a.Kind, Stream: a.Stream, FromDialer: a.FromDialer, Sent: h.Sent, Arrived: a.Arrived, Length: int(h.Original) - headers,
		From: netip.AddrPortFrom(netip.AddrFrom4(ip.From), order.Uint16(frame[ipSize:])),
		To:   netip.AddrPortFrom(netip.AddrFrom4(ip.To), order.Uint16(frame[ipSize+2:])),
	}
	if len(frame) > headers {
		p.Data = frame[headers:]
	}
	return p, true
}

// localValue joins the values of all local options.
func localValue(options []byte) (value []byte) {
	for len(options) >= 4 {
		length := int(order.Uint16(options[2:]))
		end := 4 + (length+3)&^3
		if end > len(options) {
			break
		}
		if order.Uint16(options) == localOption {
			value = append(value, options[4:4+length]...)
		}
		options = options[end:]
	}
	return value
}

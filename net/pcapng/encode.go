package pcapng

import (
	"encoding/binary"
	"encoding/json"
	"fmt"
	"math"
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/net/capture"
)

// File is the name of the capture in the directory of a finding.
const File = "traffic.pcapng"

const (
	sectionBlock   = 0x0a0d0d0a
	interfaceBlock = 1
	namesBlock     = 4
	packetBlock    = 6

	commentOption    = 1
	resolutionOption = 9
	localOption      = 0x8001 // of a section: a piece of the capture's JSON; of a packet: its annex
	ipv4Record       = 1

	byteOrderMagic = 0x1a2b3c4d
	linkTypeRaw    = 101
	nanoseconds    = 9
)

// order is that of the whole file. Network byte order serves both the blocks and the packets in them.
var order = binary.BigEndian

type sectionHeader struct {
	Magic        uint32
	Major, Minor uint16
	Length       int64
}

type interfaceHeader struct {
	LinkType, _ uint16
	SnapLength  uint32
}

type packetHeader struct {
	Interface          uint32
	Sent               clock.Instant
	Captured, Original uint32
}

// annex is what only the simulator knows of a packet.
type annex struct {
	Arrived    clock.Instant
	Stream     uint32
	Kind       capture.Kind
	FromDialer bool
}

// Encode returns the file. The time of a packet is the virtual time at which it was sent, as seconds since 1970.
func Encode(c *capture.Capture) []byte {
	file := appendBlock(nil, sectionBlock, section(c))
	file = appendBlock(file, interfaceBlock, appendOption(pack(interfaceHeader{LinkType: linkTypeRaw}), resolutionOption, []byte{nanoseconds}))
	var names []byte
	for _, h := range c.Hosts {
		names = appendOption(names, ipv4Record, append(h.Addr.AsSlice(), h.Name+"\x00"...))
	}
	file = appendBlock(file, namesBlock, names)
	numbers := sequences{}
	for _, whole := range c.Packets {
		for _, p := range segments(whole) {
			file = appendBlock(file, packetBlock, packet(&p, numbers.headers(&p)))
		}
	}
	return file
}

func section(c *capture.Capture) []byte {
	b := pack(sectionHeader{Magic: byteOrderMagic, Major: 1, Length: -1})
	if c.Omitted > 0 {
		b = appendOption(b, commentOption, fmt.Appendf(nil, "This capture is cut: %d packets are omitted.", c.Omitted))
	}
	description, err := json.Marshal(c)
	if err != nil {
		panic("pcapng: " + err.Error())
	}
	for piece := range slices.Chunk(description, math.MaxInt16) {
		b = appendOption(b, localOption, piece)
	}
	return b
}

// late is a delay, in nanoseconds, that is worth a comment.
const late = 50e6

func packet(p *capture.Packet, headers []byte) []byte {
	b := pack(packetHeader{Sent: p.Sent, Captured: uint32(len(headers) + len(p.Data)), Original: uint32(len(headers) + p.Length)})
	b = pad(slices.Concat(b, headers, p.Data))
	switch {
	case p.Arrived == clock.Never:
		b = appendOption(b, commentOption, []byte("never delivered"))
	case p.Arrived.Sub(p.Sent) >= late:
		b = appendOption(b, commentOption, []byte("delivered at "+p.Arrived.String()))
	}
	return appendOption(b, localOption, pack(annex{p.Arrived, p.Stream, p.Kind, p.FromDialer}))
}

// appendBlock ends the options or records with which the body ends.
func appendBlock(file []byte, kind uint32, body []byte) []byte {
	body = appendOption(body, 0, nil)
	length := uint32(len(body) + 12)
	file = order.AppendUint32(order.AppendUint32(file, kind), length)
	return order.AppendUint32(append(file, body...), length)
}

func appendOption(b []byte, code uint16, value []byte) []byte {
	b = order.AppendUint16(order.AppendUint16(b, code), uint16(len(value)))
	return pad(append(b, value...))
}

func pad(b []byte) []byte { return append(b, make([]byte, -len(b)&3)...) }

func pack[T sectionHeader | interfaceHeader | packetHeader | annex | ipHeader | tcpHeader | udpHeader](v T) []byte {
	b, _ := binary.Append(nil, order, v) // all of these have a fixed size
	return b
}

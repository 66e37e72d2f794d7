package capture

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
)

// recorderBytes bounds the memory of a Recorder.
const recorderBytes = 64 << 20

// Recorder keeps the latest packets of a run. It shares their payloads with the network, so recording copies nothing.
// The zero value is ready for use.
type Recorder struct {
	kept    Capture
	bytes   int
	streams uint32
}

// ID identifies a recorded packet. The zero value is none.
type ID uint32

// NewStream returns the number of a new connection.
func (r *Recorder) NewStream() uint32 {
	r.streams++
	return r.streams
}

// Sent records a packet that has not arrived yet.
func (r *Recorder) Sent(p Packet) ID {
	p.Arrived, p.Length = clock.Never, len(p.Data)
	c := &r.kept
	c.Packets = append(c.Packets, p)
	r.bytes += p.size()
	for r.bytes > recorderBytes {
		r.bytes -= c.Packets[0].size()
		c.Packets[0].Data = nil
		c.Packets = c.Packets[1:]
		c.Omitted++
	}
	return ID(c.Omitted + len(c.Packets))
}

// Arrived records that so many bytes of a packet have arrived. Only the first arrival of the whole packet counts.
func (r *Recorder) Arrived(id ID, bytes int, at clock.Instant) {
	if i := int(id) - 1 - r.kept.Omitted; i >= 0 && bytes == r.kept.Packets[i].Length {
		r.kept.Packets[i].Arrived = min(r.kept.Packets[i].Arrived, at)
	}
}

// Capture returns what has been recorded so far.
func (r *Recorder) Capture(hosts []Host) *Capture {
	return &Capture{Hosts: hosts, Omitted: r.kept.Omitted, Packets: slices.Clone(r.kept.Packets)}
}

// View is Capture without the copy. The result must not be changed, and is valid until the next packet.
func (r *Recorder) View(hosts []Host) *Capture {
	return &Capture{Hosts: hosts, Omitted: r.kept.Omitted, Packets: r.kept.Packets}
}

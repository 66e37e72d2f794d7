package protocol

import (
	"net/netip"
	"sort"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/net/capture"
)

// stream is a TCP connection.
type stream struct {
	number           uint32
	dialer, listener side
	writes           []*write // of both sides, in order
	opened           bool     // the capture has its handshake
	// unanswered is the decoded call after the last one with a reply. What the listener has sent besides may answer it.
	unanswered *Call
}

// side is what one end of a connection has sent.
type side struct {
	host    capture.Host
	peer    *side
	data    []byte
	writes  []*write
	decoded int           // bytes of data that belong to decoded calls
	closed  clock.Instant // when its FIN or RST arrived
}

// write is the bytes that one side sent at one instant.
type write struct {
	by                   *side
	from, to             int           // in by.data
	length               int           // is more than to-from if the capture withholds the bytes
	sent, began, arrived clock.Instant // as in Message
}

func streams(c *capture.Capture, hosts map[netip.Addr]capture.Host) (all []*stream) {
	byNumber := map[uint32]*stream{}
	for i := range c.Packets {
		p := &c.Packets[i]
		if p.Kind == capture.Datagram {
			continue
		}
		s := byNumber[p.Stream]
		if s == nil {
			s = &stream{number: p.Stream, opened: p.Kind == capture.SYN}
			from, to := s.sides(p)
			*from = side{host: hosts[p.From.Addr()], peer: to, closed: clock.Never}
			*to = side{host: hosts[p.To.Addr()], peer: from, closed: clock.Never}
			byNumber[p.Stream], all = s, append(all, s)
		}
		s.add(p)
	}
	return all
}

func (s *stream) sides(p *capture.Packet) (from, to *side) {
	if p.FromDialer {
		return &s.dialer, &s.listener
	}
	return &s.listener, &s.dialer
}

func (s *stream) add(p *capture.Packet) {
	by, _ := s.sides(p)
	if p.Kind == capture.FIN || p.Kind == capture.RST {
		by.closed = min(by.closed, p.Arrived)
	}
	// In a capture that is cut, a reply without its request would shift all the others by one.
	if p.Kind != capture.Data || !s.opened && !p.FromDialer && len(s.writes) == 0 {
		return
	}
	if len(by.writes) == 0 || by.writes[len(by.writes)-1].sent != p.Sent {
		w := &write{by: by, from: len(by.data), sent: p.Sent, began: p.Arrived}
		by.writes, s.writes = append(by.writes, w), append(s.writes, w)
	}
	by.data = append(by.data, p.Data...)
	w := by.writes[len(by.writes)-1]
	w.to, w.length, w.arrived = len(by.data), w.length+p.Length, p.Arrived
}

// decoded returns the calls of the first decoder that finds any.
func (s *stream) decoded() (all []*Call) {
	for _, decode := range decoders {
		for _, x := range decode(s.dialer.data, s.listener.data) {
			c := s.call(&s.dialer, s.dialer.take(x.request, x.requestEnd))
			c.Decoded, c.Meaning, c.OneWay = true, x.Meaning, x.oneWay && x.replyEnd == 0
			if x.replyEnd == 0 {
				c.Answer = NoAnswer
			}
			if x.replyEnd > 0 {
				reply := s.listener.take(x.reply, x.replyEnd)
				c.Reply, s.unanswered = &reply, nil
			} else if s.unanswered == nil && !x.oneWay {
				s.unanswered = c
			}
			all = append(all, c)
		}
		if len(all) > 0 {
			break
		}
	}
	return all
}

func (s *stream) call(by *side, request Message) *Call {
	return &Call{From: by.host, To: by.peer.host, Stream: s.number, Request: request, Closed: by.peer.closed}
}

// take returns the decoded message that ends at an offset.
func (d *side) take(text string, end int) Message {
	first, last := d.writeUpTo(min(d.decoded+1, end)), d.writeUpTo(end)
	data := d.data[min(d.decoded, end):end]
	d.decoded = end
	return Message{Text: line(text), Bytes: data, Sent: last.sent, Began: first.began, Arrived: last.arrived}
}

// writeUpTo returns the write that has the byte before an offset.
func (d *side) writeUpTo(offset int) *write {
	return d.writes[sort.Search(len(d.writes), func(i int) bool { return d.writes[i].to >= offset })]
}

// undecoded returns the calls in the bytes that decoded has left.
func (s *stream) undecoded() (all []*Call) {
	open := s.unanswered // the dialer's last write, until the listener writes
	encrypted := false
	for _, w := range s.writes {
		if w.from < w.to && w.to <= w.by.decoded {
			continue
		}
		data := w.by.data[max(w.from, w.by.decoded):w.to]
		encrypted = encrypted || isTLS(data)
		m := Message{Sent: w.sent, Began: w.began, Arrived: w.arrived}
		m.Text, m.Binary = describe(data, w.length, encrypted)
		if w.by == &s.listener && open != nil && open.Request.Arrived <= w.sent {
			open.Reply, open.OneWay, open = &m, false, nil
			continue
		}
		c := s.call(w.by, m)
		c.OneWay = true
		if w.by == &s.dialer {
			open = c
		}
		all = append(all, c)
	}
	if open != nil && len(s.listener.writes) > 0 {
		open.OneWay = false
	}
	return all
}

package capture

// direction is one half of a connection.
type direction struct {
	stream     uint32
	fromDialer bool
}

// streams returns each datagram, and each direction of a connection as a whole, with the stream of each packet that has data.
func (c *Capture) streams() (all [][]byte, streamOf []int) {
	numbers := map[direction]int{}
	streamOf = make([]int, len(c.Packets))
	for i := range c.Packets {
		p := &c.Packets[i]
		if len(p.Data) == 0 {
			continue
		}
		d := direction{p.Stream, p.FromDialer}
		n, known := numbers[d]
		if !known || p.Kind == Datagram {
			n, all = len(all), append(all, nil)
			numbers[d] = n
		}
		streamOf[i], all[n] = n, append(all[n], p.Data...)
	}
	return all, streamOf
}

// Streams returns each datagram, and each direction of a connection as a whole, because a value may be split over packets.
func (c *Capture) Streams() [][]byte {
	all, _ := c.streams()
	return all
}

// Mask replaces each of the Streams by the result of mask, which must keep its length.
func (c *Capture) Mask(mask func([]byte) []byte) {
	rest, streamOf := c.streams()
	for i := range rest {
		rest[i] = mask(rest[i])
	}
	for i := range c.Packets {
		if p, s := &c.Packets[i], streamOf[i]; len(p.Data) > 0 {
			n := len(p.Data)
			p.Data, rest[s] = rest[s][:n:n], rest[s][n:]
		}
	}
}

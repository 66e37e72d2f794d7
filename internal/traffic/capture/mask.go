package capture

// Mask replaces all payloads by the results of mask, which must keep their length and leave its argument unchanged.
// It gets each datagram, and each direction of a connection as a whole, because a value may be split over packets.
func (c *Capture) Mask(mask func([]byte) []byte) {
	type direction struct {
		stream     uint32
		fromDialer bool
	}
	rest := map[direction][]byte{}
	for _, p := range c.Packets {
		if p.Kind != Datagram {
			d := direction{p.Stream, p.FromDialer}
			rest[d] = append(rest[d], p.Data...)
		}
	}
	masked := map[direction]bool{}
	for i := range c.Packets {
		p := &c.Packets[i]
		d, n := direction{p.Stream, p.FromDialer}, len(p.Data)
		if p.Kind == Datagram || n == 0 {
			p.Data = mask(p.Data)
			continue
		}
		if !masked[d] {
			rest[d], masked[d] = mask(rest[d]), true
		}
		p.Data, rest[d] = rest[d][:n:n], rest[d][n:]
	}
}

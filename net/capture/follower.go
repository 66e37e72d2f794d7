package capture

// overlap is how much of a stream a Follower repeats, so that a value that is split over packets appears whole.
const overlap = 4096

// Follower reads the streams of a Recorder while they grow. The zero value starts at the first packet.
type Follower struct {
	read int // packets, including those that the recorder has dropped
	ends map[direction][]byte
}

// Next returns what has been sent since the last call. The new data of a stream follows the end of its earlier data.
func (f *Follower) Next(r *Recorder) (all [][]byte) {
	c := &r.kept
	fresh := Capture{Packets: c.Packets[max(0, f.read-c.Omitted):]}
	f.read = c.Omitted + len(c.Packets)
	if len(fresh.Packets) == 0 {
		return nil
	}
	if f.ends == nil {
		f.ends = map[direction][]byte{}
	}
	all, streamOf := fresh.streams()
	isJoined := make([]bool, len(all))
	for i, p := range fresh.Packets {
		if n := streamOf[i]; len(p.Data) > 0 && p.Kind != Datagram && !isJoined[n] {
			d := direction{p.Stream, p.FromDialer}
			all[n], isJoined[n] = append(f.ends[d], all[n]...), true
			f.ends[d] = all[n][max(0, len(all[n])-overlap):]
		}
	}
	return all
}

package capture

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
)

func TestACutKeepsWhatPrecedesTheViolation(t *testing.T) {
	c := Capture{Packets: []Packet{{Sent: 1}, {Sent: 2}, {Sent: 3}, {Sent: 4}, {Sent: 5}}}
	c.Cut(5*overhead, 3)
	require.Zero(t, c.Omitted)
	c.Cut(2*overhead, 3)
	require.Equal(t, Capture{Omitted: 3, Packets: []Packet{{Sent: 2}, {Sent: 3}}}, c)
}

func TestARecorderForgetsItsOldestPackets(t *testing.T) {
	var r Recorder
	p := Packet{Data: make([]byte, recorderBytes/100)}
	first := r.Sent(p)
	for range 100 {
		r.Arrived(r.Sent(p), 1, 5) // only a part
	}
	r.Arrived(first, len(p.Data), 6)
	r.Arrived(r.Sent(p), len(p.Data), 7)
	c := r.Capture(nil)
	require.Equal(t, 3, c.Omitted)
	require.Equal(t, clock.Never, c.Packets[0].Arrived)
	require.EqualValues(t, 7, c.Packets[len(c.Packets)-1].Arrived)
}

package pcapng

import (
	"net/netip"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/net/capture"
)

func example() *capture.Capture {
	a, b := netip.MustParseAddrPort("10.0.1.1:40000"), netip.MustParseAddrPort("10.0.0.1:53")
	return &capture.Capture{Omitted: 2, Hosts: []capture.Host{{Addr: b.Addr(), Name: "db1", Process: -1}}, Packets: []capture.Packet{
		{Kind: capture.SYN, Stream: 1, FromDialer: true, From: a, To: b, Sent: 1, Arrived: 9e9},
		{Stream: 1, From: b, To: a, Sent: 9e9, Arrived: clock.Never, Length: 3, Data: []byte("abc")},
		{Kind: capture.Datagram, From: a, To: b, Sent: 9e9, Arrived: 9e9, Length: 5},
	}}
}

func TestACaptureIsReadBack(t *testing.T) {
	c, err := Decode(Encode(example()))
	require.NoError(t, err)
	require.Equal(t, example(), c)
}

func TestALongWriteIsSplit(t *testing.T) {
	c := example()
	c.Packets[1].Length, c.Packets[1].Data = maxSegment+1, append(make([]byte, maxSegment), 'z')
	c, err := Decode(Encode(c))
	require.NoError(t, err)
	require.Len(t, c.Packets[1].Data, maxSegment)
	require.Equal(t, "z", string(c.Packets[2].Data))
}

func TestDamageCausesNoPanic(t *testing.T) {
	file := Encode(example())
	_, err := Decode(file[:len(file)-1])
	require.ErrorContains(t, err, "at byte ")
	for i := range file {
		for _, b := range []byte{0, 13, 0xff} {
			damaged := slices.Clone(file)
			damaged[i] = b
			require.NotPanics(t, func() { Decode(damaged) })
		}
	}
}

package capture

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestMaskJoinsThePacketsOfOneDirection(t *testing.T) {
	c := Capture{Packets: []Packet{
		{Stream: 1, FromDialer: true, Data: []byte("a tu")},
		{Stream: 1, Data: []byte("lip")},
		{Stream: 2, FromDialer: true, Data: []byte("lip")},
		{Kind: Datagram, Data: []byte("tulip")},
		{Stream: 1, FromDialer: true, Data: []byte("lip b")},
	}}
	c.Mask(func(b []byte) []byte { return bytes.ReplaceAll(b, []byte("tulip"), []byte("*****")) })
	for i, want := range []string{"a **", "lip", "lip", "*****", "*** b"} {
		assert.Equal(t, want, string(c.Packets[i].Data))
	}
}

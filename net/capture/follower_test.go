package capture

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAFollowerJoinsWhatIsSplitOverPackets(t *testing.T) {
	var r Recorder
	var f Follower
	r.Sent(Packet{Stream: 1, Data: []byte("AUTH hun")})
	r.Sent(Packet{Stream: 2, Data: []byte("PING")})
	assert.Equal(t, [][]byte{[]byte("AUTH hun"), []byte("PING")}, f.Next(&r))
	assert.Empty(t, f.Next(&r))

	r.Sent(Packet{Stream: 1, FromDialer: true, Data: []byte("reply")})
	r.Sent(Packet{Stream: 1, Data: []byte("te")})
	r.Sent(Packet{Stream: 1, Data: []byte("r2")})
	assert.Equal(t, [][]byte{[]byte("reply"), []byte("AUTH hunter2")}, f.Next(&r))
}

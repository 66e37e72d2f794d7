//go:build linux && (amd64 || arm64)

package tape

import (
	"bytes"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func readAll(r reel) []byte {
	all := make([]byte, r.size)
	for part := range slices.Chunk(all, 777) {
		r.read(part)
	}
	return all
}

func TestContinuationsOfAReelAreIndependent(t *testing.T) {
	for _, size := range []int{1, minChunk, 5*minChunk + 1} {
		start := bytes.Repeat([]byte("0123456"), size)[:size]
		var parent reel
		parent.write(start)
		a, b := parent.continued(), parent.continued()
		a.write([]byte("a"))
		b.write([]byte("b"))
		assert.Equal(t, start, readAll(parent))
		assert.Equal(t, string(start)+"a", string(readAll(a)))
		assert.Equal(t, string(start)+"b", string(readAll(b)))
		assert.EqualValues(t, minChunk, a.allocated)
	}
}

func TestZerosArePlayedButNotStored(t *testing.T) {
	data := slices.Concat([]byte("head"), make([]byte, 1<<16), []byte("tail"))
	recorder := &Session{mode: recording}
	recorder.keepSparse(slices.Clone(data))
	require.Less(t, recorder.tape.size, 1024)

	player, played := &Session{mode: playing, tape: recorder.tape}, bytes.Repeat([]byte{0xff}, len(data))
	player.keepSparse(played)
	require.Equal(t, data, played)
	require.Equal(t, playing, player.mode)

	player.keepSparse(played)
	require.Equal(t, failed, player.mode, "the tape has ended")
}

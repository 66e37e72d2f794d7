package txnlog

import (
	"encoding/binary"
	"hash/crc32"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/wire"
)

func TestAChecksumOfAPartIsThatOfItsBytes(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		b := rapid.SliceOfN(rapid.Byte(), 0, 4*markEvery).Draw(t, "bytes")
		from := rapid.IntRange(0, len(b)).Draw(t, "from")
		to := rapid.IntRange(from, len(b)).Draw(t, "to")
		seed := rapid.Uint32().Draw(t, "seed")
		require.Equal(t, crc32.Update(seed, castagnoli, b[from:to]), checksumsOf(b).update(seed, from, to))
	})
}

// marks is a transaction that holds as many beginnings of records as fit, each of which would end where
// the transaction does.
func marks(z wire.Zxid, size int) tree.Txn {
	x := tree.Txn{Zxid: z, Op: wire.OpSetData, Path: "/a", Data: make([]byte, size)}
	for at := 0; at+recordHeader <= size; at += recordHeader {
		binary.BigEndian.PutUint32(x.Data[at:], recordMark)
		binary.BigEndian.PutUint32(x.Data[at+8:], uint32(size-at-recordHeader))
	}
	return x
}

// What a client has stored cannot make a start behind a power failure take long. Were each beginning
// read to its end, this test would sum up two terabytes.
func TestATornTailFullOfMarksIsReadInOneGo(t *testing.T) {
	slowtest.Mark(t)
	s := start(t, newMedium())
	s.do(s.files.Append(whole9.txns[:1]))
	name := logName(whole9.txns[0].Zxid)
	first := len(s.m.names[name].data)
	s.do(s.files.Append([]tree.Txn{marks(whole9.txns[1].Zxid, 7<<20)}))
	s.m.names[name].data[first] ^= 1
	torn := s.m.copy()
	require.Equal(t, first, start(t, torn).img.Torn.At)

	s.do(s.files.Append(whole9.txns[2:3]))
	require.Equal(t, first, refused(t, s.m).At, "a later batch is found behind them")
}

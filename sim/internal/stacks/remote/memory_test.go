package remote

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// twoPages is memory at the addresses from pageSize on.
type twoPages [2 * pageSize]byte

func (p *twoPages) Read(address uint64, b []byte) bool {
	return address >= pageSize && address < 3*pageSize && copy(b, p[address-pageSize:]) == len(b)
}

func (p *twoPages) WriteCode(address uint64, b []byte) bool { return p.Write(address, b) }

func (p *twoPages) Write(address uint64, b []byte) bool {
	return copy(p[address-pageSize:], b) == len(b)
}

func TestSmallBlocksReadTheSameBytes(t *testing.T) {
	var target twoPages
	text := strings.Repeat("abc", smallBlock)
	copy(target[pageSize-smallBlock-1:], text)
	for _, m := range []*Memory{{}, {SmallBlocks: true}} {
		assert.NoError(t, m.Visit(&target, func() { assert.Equal(t, text, m.CString(2*pageSize-smallBlock-1)) }))
	}
}

func TestWrongContentEndsOnlyTheVisit(t *testing.T) {
	var m Memory
	var target twoPages
	const across = 2*pageSize - 1
	assert.NoError(t, m.Visit(&target, func() {
		assert.Zero(t, m.U64(across))
		m.Write(across, []byte{0xff, 0x1f})
		assert.EqualValues(t, across, m.U64(across))
	}))
	assert.ErrorContains(t, m.Visit(&target, func() { m.U64(3*pageSize - 4) }), "leads nowhere")
	assert.ErrorContains(t, m.Visit(&target, func() { m.Bytes(pageSize, 1<<40) }), "too great")
	assert.ErrorContains(t, m.Visit(&target, func() {
		for next := uint64(across); next != 0; {
			next = m.U64(next)
		}
	}), "does not end")
	assert.ErrorContains(t, m.Visit(&target, func() { _ = m.Bytes(pageSize, 1)[m.U8(across)] }), "out of range")
}

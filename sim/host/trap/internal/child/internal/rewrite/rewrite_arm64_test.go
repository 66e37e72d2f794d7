package rewrite

import (
	"debug/elf"
	"encoding/binary"
	"os"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAWordIsReplacedOnlyIfItIsCode(t *testing.T) {
	const ret, threadPointer = 0xd65f03c0, 0xd53bd040
	words := slices.Concat([]uint32{readCounter | 3, threadPointer, readSeed, ret, readRandom}, make([]uint32, 64), []uint32{ret, readCounter, ret})
	text, _ := binary.Append(nil, binary.LittleEndian, words)
	code := &elf.Section{SectionHeader: elf.SectionHeader{Flags: elf.SHF_EXECINSTR, Addr: 0x1000, Size: uint64(len(text) - 8)}}
	p := Plan{Start: 0x1000}
	p.addInstructions(&elf.File{Sections: []*elf.Section{code}}, nil, text)
	assert.Equal(t, []site{{address: 0x1000, instruction: readCounter | 3}, {address: 0x1008, instruction: readSeed}}, p.sites)
	assert.Equal(t, []string{"mrs rndr"}, p.Left)
}

func TestTrampolinesArePlacedWithinReach(t *testing.T) {
	for _, c := range []struct {
		name, maps   string
		lowest, want uint64
	}{
		{"just below", "20000000-20100000\n", 0x20000000, 0x1ffff000},
		{"below a neighbor", "1f000000-20000000\n20000000-20100000\n20200000-20300000\n", 0x20000000, 0x1efff000},
		{"above, if a heap is below", "10000000-20000000\n20000000-20100000\n20200000-30000000\n", 0x20000000, 0x201ff000},
		{"far above a Go program", "10000-200000\n210000-400000\n4000000000-4000400000\n", 0x10000, 0x10000 + reach - pageSize},
		{"nowhere", "10000000-30000000\n", 0x20000000, 0},
	} {
		p := Plan{Lowest: c.lowest, sites: []site{{address: c.lowest + 0x100}}}
		area := p.Place(0, pageSize, func() []byte { return []byte(c.maps) })
		assert.Equal(t, c.want, area, c.name)
		assert.Equal(t, c.want != 0, p.Reaches(0, area), c.name)
	}
}

func TestTheGoRuntimesPollsAreFoundAndADamagedFileDoesNoHarm(t *testing.T) {
	content, err := os.ReadFile("/proc/self/exe")
	require.NoError(t, err)
	assert.True(t, slices.ContainsFunc(Find(content, Options{CountsPolls: true}).sites, func(s site) bool { return s.polls }))
	for size := 0; size < len(content); size = 3*size + 1 {
		assert.NotPanics(t, func() { Find(content[:size], Options{CountsPolls: true}) }, size)
	}
}

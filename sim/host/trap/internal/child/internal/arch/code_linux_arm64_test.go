package arch

import (
	"bytes"
	"encoding/binary"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestOtherPagesAndAddressesAreRefusedWithTheReason(t *testing.T) {
	const stack = " rw-p 00000000 00:00 0    [stack]\n"
	assert.NoError(t, checkKernel(4096, "00010000-00020000 r-xp 0 0:0 1 /x\nffffd1f00000-ffffd1f21000"+stack))
	assert.ErrorContains(t, checkKernel(16<<10, "7fffd1f00000-7fffd1f24000"+stack), "has pages of 16 KiB")
	assert.ErrorContains(t, checkKernel(64<<10, "ffffd1f00000-ffffd1f30000"+stack), "has pages of 64 KiB")
	assert.ErrorContains(t, checkKernel(4096, "7fd1f00000-7fd1f21000"+stack), "has addresses of 39 bits")
}

// No kernel in the emulated machine guards its vDSO.
func TestARedirectedFunctionKeepsItsLandingPad(t *testing.T) {
	const bti, paciasp, push, branchBy60, branchBy64 = 0xd503245f, 0xd503233f, 0xa9bf7bfd, 0x1400000f, 0x14000010
	for first, want := range map[uint32][]byte{bti: encode(bti, branchBy60), paciasp: encode(bti, branchBy60), push: encode(branchBy64)} {
		assert.Equal(t, want, Redirect(0x1000, 0x1040, [4]byte(encode(first))))
	}
	assert.Nil(t, Redirect(0x1000, 0x1000+1<<27, [4]byte{}))
}

// Another release of the assembler could expand an instruction, or load a constant from a pool.
func TestEachFunctionFitsItsPlaceAndRefersToNothingElse(t *testing.T) {
	const ret, retToR0, branchToR1, svc = 0xd65f03c0, 0xd65f0000, 0xd61f0020, 0xd4000001
	for name, f := range map[string]struct {
		code function
		end  []byte
	}{
		"substitute": {code.substitute, encode(retToR0)}, "interject": {code.interject, encode(retToR0)}, "agent": {code.agent, encode(retToR0)},
		"save": {code.save, encode(branchToR1)}, "poll": {code.poll, encode(ret)}, "ticks": {code.ticks, encode(ret)}, "random": {code.random, encode(ret)},
		"clockGettime": {code.clockGettime, encode(svc, ret)}, "gettimeofday": {code.gettimeofday, encode(svc, ret)},
	} {
		size := bytes.Index(f.code[:], f.end)
		require.Positive(t, size, name)
		for word := range slices.Chunk(f.code[:size], 4) {
			in := instruction(binary.LittleEndian.Uint32(word))
			assert.False(t, in.isLiteral(), name)
			assert.True(t, name == "save" || name == "agent" || in.rt() != 27 || in.is(0x1c000000, 0x14000000), "%s uses R27: %#x", name, in)
		}
	}
	mapClock := MapClock(Stop{}).Code
	for size := 0; !bytes.HasPrefix(mapClock, backToCall(slices.Clone(mapClock[:size]))); size += 4 {
		require.Less(t, size+4, len(mapClock), "the branch back is not copied")
	}
}

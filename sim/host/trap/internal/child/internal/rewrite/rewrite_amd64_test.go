package rewrite

import (
	"encoding/hex"
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

func bytesOf(t *testing.T, text string) []byte {
	b, err := hex.DecodeString(strings.ReplaceAll(text, " ", ""))
	require.NoError(t, err)
	return b
}

func TestWhatIsReplaced(t *testing.T) {
	for _, c := range []struct {
		name, code string
		displaced  uint64
		left       []string
	}{
		{"rdtsc and a shift", "0f31 48c1e220 c3", 6, nil},
		{"rdrand and a short jump", "0fc7f0 73fb c3", 5, nil},
		{"two in a row", "0f31 0f01f9 c3", 5, nil},
		{"the bytes in a constant", "b8 0f31 0000 c3", 0, nil},
		{"rdpid", "f30fc7f8 90 c3", 0, nil},
		{"the target of a jump", "7402 0f31 48c1e220 c3", 0, []string{rdtsc}},
		{"before a call", "0fc7f8 e800000000 c3", 0, []string{rdseed}},
		{"at the end", "0f31 c3 909090", 0, []string{rdtsc}},
		{"in data", "0f31 48c1e220 06", 0, nil},
	} {
		var p Plan
		p.addFunction(bytesOf(t, c.code), 0x1000)
		var displaced uint64
		for _, s := range p.sites {
			displaced += sizeOf(s.displaced)
		}
		assert.Equal(t, c.displaced, displaced, c.name)
		assert.Equal(t, c.left, p.Left, c.name)
	}
}

func TestWhichSystemCallsAreRewritten(t *testing.T) {
	for _, c := range []struct {
		name, code string
		displaced  uint64
	}{
		{"futex", "b8ca000000 0f05 c3", 5},
		{"read, whose number takes two bytes", "8b7c2408 31c0 0f05 c3", 6},
		{"a call that is never forecast", "b839000000 0f05 c3", 0},
		{"the target of a jump", "7404 8b7c2408 31c0 0f05 c3", 0},
		{"the target of another function's jump", "90909090 90909090 90909090 8b7c2408 31c0 0f05 c3", 0},
		{"a table of jumps", "ffe0 8b7c2408 31c0 0f05 c3", 0},
		{"after a call", "e800010000 31c0 0f05 c3", 0},
		{"after another system call", "b839000000 0f05 90 31c0 0f05 c3", 0},
		{"the return from a signal handler", "00 48c7c00f000000 0f05", 0},
	} {
		var p Plan
		p.addCalls(bytesOf(t, c.code), 0x1000, map[uint64]bool{0x1010: true})
		var displaced uint64
		for _, s := range p.sites {
			displaced += sizeOf(s.displaced)
		}
		assert.Equal(t, c.displaced, displaced, c.name)
	}
}

func TestAMovedInstructionMeansTheSameAddress(t *testing.T) {
	for _, code := range []string{"73f0", "eb10", "0f8400010000", "e900010000", "4c8d2d557e0100", "802552860100df"} {
		in, ok := decode(bytesOf(t, code))
		require.True(t, ok, code)
		a := assembler{area: 0x900000}
		a.move(in, 0x400000)
		moved, ok := decode(a.code)
		require.True(t, ok, code)
		assert.Equal(t, in.target(0x400000), moved.target(0x900000), code)
	}
}

const library = "/usr/lib/x86_64-linux-gnu/libc.so.6"

func TestADamagedFileHasAnEmptyPlan(t *testing.T) {
	content, err := os.ReadFile(library)
	if err != nil {
		t.Skip(err)
	}
	for size := 0; size < len(content); size = 3*size + 1 {
		assert.True(t, Find(content[:size], Options{}).Empty(), size)
	}
}

// The C library has code for every extension up to AVX-512.
func TestLengthsAgreeWithObjdump(t *testing.T) {
	slowtest.EndToEnd(t)
	listing, err := exec.Command("objdump", "--disassemble", "--insn-width=15", library).Output()
	if err != nil {
		t.Skip(err)
	}
	compared := 0
	for line := range strings.Lines(string(listing)) {
		const wait = "9b " // objdump joins it with the next instruction
		if fields := strings.Split(line, "\t"); len(fields) == 3 && !strings.HasPrefix(fields[1], wait) {
			code := bytesOf(t, fields[1])
			in, _ := decode(append(code, 0x90, 0x90, 0x90, 0x90))
			require.Equal(t, code, in.code, line)
			require.Equal(t, strings.Contains(fields[2], "(%rip)"), in.relative != 0 && !in.branches, line)
			compared++
		}
	}
	assert.Greater(t, compared, 100_000)
}

func TestSuspectsAreInOrderUpToBothEnds(t *testing.T) {
	assert.Equal(t, []uint64{100, 105, 111, 114}, suspectsIn(bytesOf(t, "0fc7 31c7f9 0f01f9 0f01f8 0f31 0f 0f31"), 100))
	assert.Empty(t, suspectsIn(bytesOf(t, "31 01f9 0f01"), 100))
}

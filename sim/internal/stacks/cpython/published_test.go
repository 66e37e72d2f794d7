package cpython

import (
	"encoding/binary"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/sim/internal/stacks/remote"
)

// The beginnings of the tables of three releases, after the cookie and the version.
var (
	table313 = []uint64{
		0, 283408, 608, 632, 194984, 7272, 7264, 7344, 7400, 7656, 7640, 7648, 16, 7752, 0, 7768, 7760,
		312, 0, 8, 16, 72, 152, 160, 232, 32,
		80, 8, 0, 56, 72, 70, 208, 112, 120, 128, 136, 68, 52, 96, 104, 200,
	}
	table314 = []uint64{
		0, 316616, 784, 808, 225864, 7280, 7272, 7344, 7360, 7408, 7688, 7672, 7680, 16, 7784, 0, 7800, 7792, 7992, 0,
		832, 0, 8, 16, 72, 152, 160, 232, 32,
		88, 8, 0, 56, 80, 74, 64, 0, 216, 112, 120, 128, 136, 68, 52, 96, 104, 208, 0,
	}
	table315 = []uint64{
		0, 346568, 912, 936, 226240, 7272, 7264, 7336, 7352, 7400, 7592, 7576, 7584, 16, 7736, 0, 7752, 7744, 7944, 0,
		888, 0, 8, 16, 72, 80, 88, 96, 176, 184, 256, 32, 36, 40, 136, 288, 0,
		88, 8, 0, 56, 80, 74, 64, 0, 216, 112, 120, 128, 136, 68, 52, 96, 104, 208, 0,
	}
)

// process is the memory of a Python with one thread, which is at line 9 of the function work in app.py.
type process []byte

// Addresses in it.
const (
	atRuntime, atInterpreter                          = 0x1000, 0x2000
	atState, atPthread, atFrame, atCode               = 0x5000, 0x5400, 0x5800, 0x5c00
	atName, atFile, atLines, atTuple                  = 0x6000, 0x6100, 0x6200, 0x6300
	threadID                                          = 77
	cellType, codeType, strType, bytesType, tupleType = 0x7000, 0x7100, 0x7200, 0x7300, 0x7400
)

func (m process) Read(address uint64, b []byte) bool {
	return address >= atRuntime && address < uint64(len(m)) && copy(b, m[address:]) == len(b)
}

func (m process) WriteCode(uint64, []byte) bool { return false }
func (m process) Write(uint64, []byte) bool     { return false }

func (m process) put(address uint64, words ...uint64) {
	for i, word := range words {
		binary.LittleEndian.PutUint64(m[address+8*uint64(i):], word)
	}
}

func (m process) putText(address uint64, text string) {
	m.put(address, 1, strType, uint64(len(text)), 0, 1<<6)
	copy(m[address+40:], text)
}

// offsets has those that differ between the releases.
type offsets struct{ interpreters, threads, pthread, bytecode uint64 }

var of315 = offsets{936, 7336, 176, 208}

func newProcess(table []uint64, o offsets) process {
	m := make(process, 0x8000)
	copy(m[atRuntime:], cookie)
	m.put(atRuntime+16, table...)
	m.put(atRuntime+o.interpreters, atInterpreter)
	m.put(atInterpreter+o.threads, atState)
	m.put(atState+16, atInterpreter)
	m.put(atState+72, atFrame)
	m.put(atState+o.pthread, atPthread, threadID)
	m.put(atPthread, atPthread)
	m.put(atFrame, atCode)
	m.put(atFrame+56, atCode+o.bytecode+2*3)
	m.put(atCode, 1, codeType, 4)
	m[atCode+68] = 7
	m.put(atCode+96, atTuple, 0, atFile, atName, atName, atLines)
	m.putText(atName, "work")
	m.putText(atFile, "app.py")
	m.put(atTuple, 1, tupleType, 0)
	m.put(atLines, 1, bytesType, 6)
	copy(m[atLines+32:], []byte{0x80 | 11<<3 | 1, 0, 0, 0x80 | 11<<3 | 1, 0, 0}) // twice two instructions on the next line
	return m
}

func (m process) stack() (stack []remote.Frame, err error) {
	var memory remote.Memory
	err = memory.Visit(m, func() {
		p := &Interpreter{
			Memory: &memory, minor: 16, runtime: atRuntime, functions: map[uint64]*function{},
			types: types{cellType, codeType, strType, bytesType, tupleType},
		}
		p.readLayout()
		p.Check()
		stack = p.Stack(remote.Thread{ID: threadID})
	})
	return stack, err
}

func TestThePublishedOffsetsAreFoundWhereverTheyMove(t *testing.T) {
	grown := slices.Insert(slices.Clone(table315), 45, 32, 24) // after the group of frames
	grown = slices.Insert(grown, 28, 104, 112)                 // before the ids of a thread
	grown = slices.Insert(grown, 4, 944)                       // after the group of the runtime
	for name, m := range map[string]process{
		"3.13":  newProcess(table313, offsets{632, 7344, 152, 200}),
		"3.14":  newProcess(table314, offsets{808, 7344, 152, 208}),
		"3.15":  newProcess(table315, of315),
		"grown": newProcess(grown, of315),
	} {
		stack, err := m.stack()
		require.NoError(t, err, name)
		require.Len(t, stack, 1, name)
		assert.Equal(t, []any{"work", "app.py", 9}, []any{stack[0].Function, stack[0].File, stack[0].Line}, name)
	}
}

func TestWhatDoesNotFitIsAnErrorThatNamesTheRelease(t *testing.T) {
	const word = atRuntime + 16
	for name, c := range map[string]struct {
		change func(process)
		says   string
	}{
		"no cookie":                 {func(m process) { m.put(atRuntime, 0) }, "does not publish"},
		"free threads":              {func(m process) { m.put(word, 1) }, "free-threaded"},
		"another group of frames":   {func(m process) { m.put(word+8*41, 64) }, "unknown form"},
		"another list":              {func(m process) { m.put(word+8*3, 912) }, "cannot be found"},
		"no ids":                    {func(m process) { m.put(atPthread, 0) }, "cannot be found"},
		"another current frame":     {func(m process) { m.put(word+8*24, 64) }, "cannot be found"},
		"swapped fields of code":    {func(m process) { m.put(word+8*48, 136, 128) }, "unknown layout"},
		"another instruction":       {func(m process) { m.put(word+8*40, 48) }, "unknown layout"},
		"another header of text":    {func(m process) { m.put(atName+40, 0) }, "unknown layout"},
		"another encoding of lines": {func(m process) { m[atLines+32] = 1 }, "unknown layout"},
	} {
		m := newProcess(table315, of315)
		c.change(m)
		_, err := m.stack()
		assert.ErrorContains(t, err, "CPython 3.16", name)
		assert.ErrorContains(t, err, c.says, name)
	}
}

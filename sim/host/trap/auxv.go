//go:build linux && (amd64 || arm64)

package trap

import (
	"bytes"
	"encoding/binary"
	"path"
	"slices"
	"strings"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/abi"
)

// A program finds the same auxiliary vector on its first stack, in /proc/PID/auxv and with prctl.

// Types of entries in the auxiliary vector.
const auxUID, auxEffectiveUID, auxGID, auxEffectiveGID, auxRandom, auxFileName, auxSignalStack = 11, 12, 13, 14, 25, 31, 51

const auxEntrySize = 16

// fixAuxiliaryVector is called when a new program has stopped in its first trapped call. CalledAs is the path that execve was given.
func (t *thread) fixAuxiliaryVector(calledAs string) {
	const maxGap = 15
	if t.host.rules.RealUserAndPaths {
		return
	}
	replaced := map[uint64]uint32{
		auxUID: t.uids[realID], auxEffectiveUID: t.uids[effectiveID], auxGID: t.gids[realID], auxEffectiveGID: t.gids[effectiveID],
		auxSignalStack: abi.MinSignalStack,
	}
	real, values := t.shownVector(), map[uint64]uint64{}
	fixed := slices.Clone(real)
	for entry := range slices.Chunk(fixed, auxEntrySize) {
		kind := binary.LittleEndian.Uint64(entry)
		values[kind] = binary.LittleEndian.Uint64(entry[8:])
		if value, ok := replaced[kind]; ok {
			binary.LittleEndian.PutUint64(entry[8:], uint64(value))
		}
	}
	// The vector ends just below the random bytes.
	stack := make([]byte, len(real)+maxGap)
	from := values[auxRandom] - uint64(len(stack))
	t.Read(from, stack)
	if at := bytes.Index(stack, real); at >= 0 {
		t.Write(from+uint64(at), fixed)
	}
	t.process.auxv = fixed
	t.fixFileName(values[auxFileName], calledAs)
}

// shownVector returns the auxiliary vector as it is on the stack. The kernel's copy also has the features that are hidden.
func (t *thread) shownVector() []byte {
	vector := t.ProcFile("auxv")
	for entry := range slices.Chunk(vector, auxEntrySize) {
		kind, value := binary.LittleEndian.Uint64(entry), binary.LittleEndian.Uint64(entry[8:])
		binary.LittleEndian.PutUint64(entry[8:], abi.ShownFeatures(kind, value))
	}
	return vector
}

// fixFileName replaces the path that the kernel was given. A binary with many commands, such as that of uutils, chooses one by it.
func (t *thread) fixFileName(address uint64, calledAs string) {
	given, _ := t.String(address)
	if t.host.rules.NoAuxiliaryVector {
		calledAs = t.process.formerFileName(given)
	}
	if calledAs != given {
		padded := make([]byte, len(given)) // see padPath
		copy(padded, calledAs)
		t.Write(address, padded)
	}
}

// formerFileName is AT_EXECFN in former engines. They replace only a padded path, or one in the cache of images.
func (p *process) formerFileName(given string) string {
	if len(given) == paddedLength || !path.IsAbs(given) && strings.HasSuffix(given, p.executable) {
		return p.executable
	}
	return given
}

// getAuxiliaryVector answers PR_GET_AUXV. Like Linux, it returns the size of a fixed array that has zeros after the vector.
func (t *thread) getAuxiliaryVector() result {
	const arraySize = 512
	if t.Args[3] != 0 || t.Args[4] != 0 {
		return fail(syscall.EINVAL)
	}
	array := make([]byte, max(arraySize, len(t.process.auxv)))
	copy(array, t.process.auxv)
	if !t.Write(t.Args[1], array[:min(t.Args[2], uint64(len(array)))]) {
		return fail(syscall.EFAULT)
	}
	return result(len(array))
}

package golang

import (
	"slices"

	"github.com/zoobreak/zoobreak/sim/internal/stacks/remote"
)

// Process is a Binary where the kernel has loaded it.
type Process struct {
	*Binary
	shift uint64 // from an address in the file to that in memory
}

// Loaded returns the binary in one process. Auxv returns the content of /proc/PID/auxv, which only a PIE needs.
// It must be called inside a visit of that process.
func (b *Binary) Loaded(auxv func() []byte) Process {
	const entrySize, entryPoint = 16, 9
	if !b.IsPIE {
		return Process{Binary: b}
	}
	for entry := range slices.Chunk(auxv(), entrySize) {
		if u64(entry, 0) == entryPoint {
			return Process{b, u64(entry, 8) - b.entry}
		}
	}
	remote.Fail("the address of its executable is unknown")
	return Process{}
}

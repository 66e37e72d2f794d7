package hotspot

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/zoobreak/zoobreak/sim/internal/stacks/remote"
)

// Archive is a class-data archive as a JVM has mapped it. Its methods never change or move, so what has been read of them
// holds for every JVM that maps the same file at the same address.
type Archive struct {
	start, end uint64
	methods    remote.Memo[uint64, *method] // by address
}

// archives has one for each text that describes such a mapping.
var archives remote.Memo[string, *Archive]

// archiveIn returns an empty Archive unless the maps have one that was not moved to an address of the kernel's choice.
func archiveIn(maps string) *Archive {
	const usualAddress, largest = 0x8_0000_0000, 1 << 30
	a, identity := &Archive{}, ""
	for line := range strings.Lines(maps) {
		if !strings.HasSuffix(line, ".jsa\n") {
			continue
		}
		var start, end uint64
		_, err := fmt.Sscanf(line, "%x-%x", &start, &end)
		if err == nil && start-usualAddress < largest && (identity == "" || start == a.end) {
			a.start, a.end, identity = cmp.Or(a.start, start), end, identity+line
		}
	}
	return archives.Get(identity, func() *Archive { return a })
}

// Has reports whether an address lies in the archive.
func (a *Archive) Has(address uint64) bool { return a.start <= address && address < a.end }

// archivedMethod reads a method only if no JVM with the same archive has done so.
func (v *VM) archivedMethod(address uint64) *method {
	if v.methods[address] != nil {
		return v.methods[address]
	}
	own := *v.Archive.methods.Get(address, func() *method { return v.readMethod(address) })
	own.lines = map[uint64]int{}
	v.methods[address] = &own
	return &own
}

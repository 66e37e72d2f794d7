//go:build linux && (amd64 || arm64)

package child

import (
	"fmt"
	"os"
	"strings"
)

// Mapping is a range of addresses that shows a memory file.
type Mapping struct {
	From, To      uint64
	Offset, Inode uint64
	Shared        bool
}

// MemoryFiles returns the mappings of memory files, in the order of their addresses.
func (t *Thread) MemoryFiles() (all []Mapping) {
	maps, _ := os.ReadFile(t.Proc("maps"))
	for line := range strings.SplitSeq(string(maps), "\n") {
		if strings.Contains(line, "/memfd:") {
			var m Mapping
			var permissions, device string
			fmt.Sscanf(line, "%x-%x %s %x %s %d", &m.From, &m.To, &permissions, &m.Offset, &device, &m.Inode)
			m.Shared = strings.HasSuffix(permissions, "s")
			all = append(all, m)
		}
	}
	return all
}

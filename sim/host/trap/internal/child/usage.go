//go:build linux && (amd64 || arm64)

package child

import (
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
)

// Memory returns the resident bytes of the process that no file backs. If it is to be exact, a page that processes share is
// divided among them, for which the kernel has to visit every page.
func (p *Process) Memory(exact bool) (bytes int64) {
	file, fields := "status", []string{"RssAnon:", "RssShmem:", "VmSwap:"}
	if exact {
		file, fields = "smaps_rollup", []string{"Pss_Anon:", "Pss_Shmem:", "SwapPss:"}
	}
	content, _ := os.ReadFile(fmt.Sprintf("/proc/%d/%s", p.pid, file))
	for line := range strings.Lines(string(content)) {
		if words := strings.Fields(line); len(words) == 3 && slices.Contains(fields, words[0]) {
			kilobytes, _ := strconv.ParseInt(words[1], 10, 64)
			bytes += kilobytes << 10
		}
	}
	return bytes
}

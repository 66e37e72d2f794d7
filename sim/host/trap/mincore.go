//go:build linux && (amd64 || arm64)

package trap

import (
	"bytes"
	"fmt"
	"strings"
	"syscall"
)

// mincore reports every mapped page as resident. The real answer shows the page cache of the real machine, which differs between runs.
func (t *thread) mincore() result {
	const page = 4096
	from, size := t.Args[0], t.Args[1]
	if from%page != 0 {
		return fail(syscall.EINVAL)
	}
	if t.mappedUntil(from)-from < size {
		return fail(syscall.ENOMEM)
	}
	resident := bytes.Repeat([]byte{1}, page)
	for done, pages := uint64(0), (size+page-1)/page; done < pages && !t.faulted; done += page {
		t.put(t.Args[2]+done, resident[:min(page, pages-done)])
	}
	return 0
}

// mappedUntil returns the first address, from the given one on, that is not mapped.
func (t *thread) mappedUntil(address uint64) uint64 {
	for line := range strings.Lines(string(t.ProcFile("maps"))) {
		var from, to uint64
		fmt.Sscanf(line, "%x-%x", &from, &to)
		if from <= address && address < to {
			address = to
		}
	}
	return address
}

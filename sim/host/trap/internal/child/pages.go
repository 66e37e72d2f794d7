//go:build linux && (amd64 || arm64)

package child

import (
	"fmt"
	"hash/maphash"
	"os"
	"slices"
	"strings"
	"syscall"
)

// pageHash identifies the content of a page.
type pageHash struct{ address, sum uint64 }

var pageSeed = maphash.MakeSeed()

func hashPage(content []byte) uint64 { return maphash.Bytes(pageSeed, content) }

// hashPages covers the writable pages that the process has touched, in the order of their addresses. It returns nil if it cannot.
func (t *Thread) hashPages() []pageHash {
	const largestMapping = 256 << 30 // the page map of a sanitizer's shadow memory would take minutes to read
	maps, _ := os.ReadFile(t.Proc("maps"))
	if t.Process.openMemory() != nil {
		return nil
	}
	pageMap, err := os.Open(t.Proc("pagemap"))
	if err != nil {
		return nil
	}
	defer pageMap.Close()
	h := pageHasher{memory: t.Process.mem, pageMap: pageMap, entries: make([]uint64, 4096), content: make([]byte, 64*pageSize)}
	for line := range strings.Lines(string(maps)) {
		var from, to uint64
		var permissions string
		fmt.Sscanf(line, "%x-%x %s", &from, &to, &permissions)
		if strings.Contains(permissions, "w") && (to-from > largestMapping || !h.addMapping(from, to)) {
			return nil
		}
	}
	return h.hashes
}

type pageHasher struct {
	// memory is /proc/PID/mem. process_vm_readv would pin the pages, for which the kernel copies those that a fork shares.
	memory  int
	pageMap *os.File // has an entry for each page
	entries []uint64
	content []byte
	hashes  []pageHash
}

func (h *pageHasher) addMapping(from, to uint64) bool {
	const presentOrSwapped = 3 << 62
	for from < to {
		entries := h.entries[:min(uint64(len(h.entries)), (to-from)/pageSize)]
		if _, err := h.pageMap.ReadAt(Bytes(entries), int64(from/pageSize*8)); err != nil {
			return false
		}
		for len(entries) > 0 {
			n := 0
			for n < min(len(entries), len(h.content)/pageSize) && entries[n]&presentOrSwapped != 0 {
				n++
			}
			if !h.addPages(from, h.content[:n*pageSize]) {
				return false
			}
			n = max(n, 1)
			entries, from = entries[n:], from+uint64(n)*pageSize
		}
	}
	return true
}

func (h *pageHasher) addPages(address uint64, content []byte) bool {
	if len(content) == 0 {
		return true
	}
	if n, _ := syscall.Pread(h.memory, content, int64(address)); n != len(content) {
		return false
	}
	for page := range slices.Chunk(content, pageSize) {
		h.hashes = append(h.hashes, pageHash{address, hashPage(page)})
		address += pageSize
	}
	return true
}

// changedPages returns the earlier hashes of the pages that differ, and whether the pages are the same ones.
func changedPages(before, after []pageHash) (changed []pageHash, ok bool) {
	if !slices.EqualFunc(before, after, func(a, b pageHash) bool { return a.address == b.address }) {
		return nil, false
	}
	for i, page := range before {
		if page != after[i] {
			changed = append(changed, page)
		}
	}
	return changed, true
}

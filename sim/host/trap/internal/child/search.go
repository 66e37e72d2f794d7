//go:build linux && (amd64 || arm64)

package child

import (
	"fmt"
	"os"
	"path"
	"strings"
)

// Word is an aligned integer in a process's memory.
type Word struct {
	Address uint64
	Value   int64
}

// dataRegion is private, writable memory that is not executable.
type dataRegion struct {
	from, to uint64
	file     string // empty for anonymous memory
}

func (t *Thread) dataRegions() (all []dataRegion) {
	maps, _ := os.ReadFile(t.Proc("maps"))
	for line := range strings.Lines(string(maps)) {
		var r dataRegion
		var permissions string
		if fmt.Sscanf(line, "%x-%x %s", &r.from, &r.to, &permissions); permissions != "rw-p" {
			continue
		}
		if at := strings.IndexByte(line, '/'); at >= 0 {
			r.file = strings.TrimSpace(line[at:])
		}
		all = append(all, r)
	}
	return all
}

// FindInLibrary returns the static variables of a shared library whose values are from least to most.
func (t *Thread) FindInLibrary(name string, least, most int64) (found []Word) {
	var end uint64
	for _, r := range t.dataRegions() {
		isData := path.Base(r.file) == name
		if isData || r.file == "" && r.from == end { // its zeroed variables follow the others
			found = append(found, t.find(r, least, most)...)
		}
		if isData {
			end = r.to
		}
	}
	return found
}

// FindInNativeHeap is FindInLibrary for anonymous memory. It leaves out the large regions that runtimes reserve for their own heaps.
func (t *Thread) FindInNativeHeap(least, most int64) (found []Word) {
	const largest = 64 << 20 // an arena of glibc's malloc
	for _, r := range t.dataRegions() {
		if r.file == "" && r.to-r.from <= largest {
			found = append(found, t.find(r, least, most)...)
		}
	}
	return found
}

func (t *Thread) find(r dataRegion, least, most int64) (found []Word) {
	const wordSize, chunkWords = 8, 32 << 10
	at := r.from
	buffer := make([]int64, min(chunkWords, (r.to-r.from)/wordSize))
	for at < r.to {
		words := buffer[:min(uint64(len(buffer)), (r.to-at)/wordSize)]
		if !t.Read(at, Bytes(words)) {
			break
		}
		for i, value := range words {
			if least <= value && value <= most {
				found = append(found, Word{at + uint64(i)*wordSize, value})
			}
		}
		at += uint64(len(words)) * wordSize
	}
	return found
}

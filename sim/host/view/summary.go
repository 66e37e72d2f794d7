package view

import (
	"bytes"
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"sync"
	"time"

	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
)

// summary is what a view needs to know of a file's content.
type summary struct {
	sum          uint32
	stamps       []time.Time // see stampsIn
	isBinaryData bool
}

type fileVersion struct {
	file, project  string // the project's simulated path is part of the sum
	size, modified int64
}

// summaries spares a worker reading the same files for each run.
var summaries = struct {
	sync.Mutex
	of map[fileVersion]summary
}{of: map[fileVersion]summary{}}

// Sum identifies the content of a real file, or the names in a directory. It is 0 for one that is missing or empty.
func (v *View) Sum(file string) uint32 { return v.summarize(file).sum }

// summarize returns the zero value for anything but a directory, or a regular file with content.
func (v *View) summarize(file string) summary {
	info, err := os.Stat(file)
	if err != nil {
		return summary{}
	}
	if hasContent := info.Mode().IsRegular() && info.Size() > 0; !hasContent && !info.IsDir() {
		return summary{}
	}
	summaries.Lock()
	defer summaries.Unlock()
	version := fileVersion{file, v.project, info.Size(), info.ModTime().UnixNano()}
	s, known := summaries.of[version]
	switch {
	case known:
		return s
	case info.IsDir():
		s.sum = sumOfNames(file)
	default:
		s = v.readSummary(version)
	}
	summaries.of[version] = s
	return s
}

// sumOfNames makes it an edit to add or remove a file, unless it is one that tools leave behind.
func sumOfNames(dir string) (sum uint32) {
	entries, _ := os.ReadDir(dir) // programs see none either
	for _, e := range entries {
		if name := e.Name(); name[0] != '.' && name != "__pycache__" && !ownfiles.Is(dir, e) {
			sum = crc32.Update(sum, crc32.IEEETable, []byte(name+"/"))
		}
	}
	return sum
}

// readSummary identifies a file by its size and time if it is huge or cannot be read.
func (v *View) readSummary(version fileVersion) summary {
	const maxText, maxSummed = 256 << 10, 256 << 20
	unread := summary{sum: crc32.ChecksumIEEE(fmt.Append(nil, version.size, version.modified))}
	if version.size <= maxText {
		content, err := os.ReadFile(version.file)
		if err != nil {
			return unread
		}
		return v.summaryOf(content)
	}
	f, err := os.Open(version.file)
	if err != nil {
		return unread
	}
	defer f.Close()
	if version.size > maxSummed {
		return unread
	}
	h := crc32.NewIEEE()
	if _, err := io.Copy(h, f); err != nil {
		return unread
	}
	head := make([]byte, 4<<10)
	n, _ := f.ReadAt(head, 0) // it has just been read whole
	return summary{sum: h.Sum32(), isBinaryData: isBinaryData(head[:n])}
}

// summaryOf gives one sum to the texts that differ only in where the project is, as those of a virtual environment do.
func (v *View) summaryOf(content []byte) summary {
	if bytes.IndexByte(content, 0) >= 0 {
		return summary{sum: crc32.ChecksumIEEE(content), isBinaryData: isBinaryData(content)}
	}
	text := string(content)
	return summary{sum: crc32.ChecksumIEEE([]byte(v.SimulatedPaths(text))), stamps: stampsIn(text)}
}

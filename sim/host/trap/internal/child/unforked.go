//go:build linux && (amd64 || arm64)

package child

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"syscall"
)

// Fork does not copy all memory. Mappings can be marked to be left out or wiped, and shared ones stay shared, so that a copy
// changes the template's.

// region is a mapping, as /proc/PID/smaps describes it.
type region struct {
	Mapping
	device    string
	anonymous bool // and shared
	flags     []string
}

func (r region) has(flag string) bool { return slices.Contains(r.flags, flag) }
func (r region) size() uint64         { return r.To - r.From }

// forkAdvice is the marks that keep memory from a new process, with the calls of madvise that set and clear them.
var forkAdvice = []struct {
	flag       string
	set, clear uint64
}{{"dc", syscall.MADV_DONTFORK, syscall.MADV_DOFORK}, {"wf", 18, 19}}

// unforkedRegions returns the mappings that are marked, or shared and not read-only for good.
func (t *Thread) unforkedRegions() (all []region, err error) {
	smaps, err := os.ReadFile(t.Proc("smaps"))
	var header string
	for line := range strings.Lines(string(smaps)) {
		flags, isLast := strings.CutPrefix(line, "VmFlags:")
		if header == "" {
			header = line
		}
		if !isLast {
			continue
		}
		r := region{flags: strings.Fields(flags)}
		if r.has("sh") || r.has("dc") || r.has("wf") {
			var permissions string
			fmt.Sscanf(header, "%x-%x %s %x %s %d", &r.From, &r.To, &permissions, &r.Offset, &r.device, &r.Inode)
			if r.From != clockCode && !r.has("io") { // the kernel's own pages are in every process
				r.anonymous = r.has("sh") && !strings.Contains(header, "/memfd:")
				all = append(all, r)
			}
		}
		header = ""
	}
	return all, err
}

// advise sets or clears the marks that the regions had.
func (h *held) advise(regions []region, set bool) {
	for _, r := range regions {
		for _, a := range forkAdvice {
			if advice := a.clear; r.has(a.flag) {
				if set {
					advice = a.set
				}
				h.call(syscall.SYS_MADVISE, r.From, r.size(), advice)
			}
		}
	}
}

// sharedContent is the content of anonymous shared memory.
type sharedContent struct {
	region
	through *held   // a thread of the template that has it mapped
	runs    []chunk // the rest is zeros
}

type chunk struct {
	address uint64
	bytes   []byte
}

// maxShared bounds one mapping of anonymous shared memory. With swap in use, only reading it shows which of its pages are in use.
const maxShared = 2 << 30

func (r region) checkShared() error {
	switch {
	case !r.anonymous:
	case !r.has("rd") || !r.has("wr"):
		return errors.New("a process has write-protected anonymous shared memory")
	case r.size() > maxShared:
		return fmt.Errorf("a process has more than %d GiB of anonymous shared memory", maxShared>>30)
	}
	return nil
}

// sameMemory reports whether two regions, perhaps of different processes, show the same bytes.
func (r region) sameMemory(o region) bool {
	return r.device == o.device && r.Inode == o.Inode && r.Offset == o.Offset && r.size() == o.size()
}

// save keeps the pages that are not zero, and returns their size.
func (c *sharedContent) save() (size int64, err error) {
	var zeros [pageSize]byte
	buffer := make([]byte, pagesPerRead*pageSize)
	for from := c.From; from < c.To; from += uint64(len(buffer)) {
		b := buffer[:c.usedBytes(from)]
		if !c.through.Read(from, b) {
			return 0, errors.New("shared memory cannot be read")
		}
		for at := 0; at < len(b); at += pageSize {
			if page := b[at:][:pageSize]; !bytes.Equal(page, zeros[:]) {
				c.add(from+uint64(at), page)
				size += pageSize
			}
		}
	}
	return size, c.through.err
}

const pagesPerRead = 64

// usedBytes returns the size of the next pagesPerRead pages, without those at their end that have never been touched. Reading
// such a page would allocate it, and most of a database's buffers are still unused.
func (c *sharedContent) usedBytes(from uint64) uint64 {
	pages := min(pagesPerRead, (c.To-from)/pageSize)
	resident := ask[[pagesPerRead]byte](c.through, syscall.SYS_MINCORE, from, pages*pageSize, agentBuffer)
	// To mincore, a page in swap looks untouched.
	var info syscall.Sysinfo_t
	nothingSwapped := syscall.Sysinfo(&info) == nil && info.Freeswap == info.Totalswap
	for nothingSwapped && pages > 0 && resident[pages-1]&1 == 0 {
		pages--
	}
	return pages * pageSize
}

func (c *sharedContent) add(address uint64, page []byte) {
	if n := len(c.runs); n == 0 || c.runs[n-1].address+uint64(len(c.runs[n-1].bytes)) != address {
		c.runs = append(c.runs, chunk{address: address})
	}
	last := &c.runs[len(c.runs)-1]
	last.bytes = append(last.bytes, page...)
}

// reset undoes what the previous copy has stored. The memory may have generated code, so this must come before the fork: the
// pages are then new, and the kernel cleans the instruction cache when the copy first maps each for execution.
func (c *sharedContent) reset() error {
	c.through.call(syscall.SYS_MADVISE, c.From, c.size(), syscall.MADV_REMOVE)
	for _, run := range c.runs {
		if c.through.err == nil && !c.through.Write(run.address, run.bytes) {
			return errors.New("shared memory cannot be written")
		}
	}
	return c.through.err
}

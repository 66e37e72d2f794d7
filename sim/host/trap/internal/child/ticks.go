//go:build linux && (amd64 || arm64)

package child

import (
	"bytes"
	"debug/buildinfo"
	"debug/elf"
	"go/version"
	"sync"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child/internal/arch"
)

// Before 1.22, Go seeds the order of maps and of select from the processor's time stamp counter, which no filter can trap.
// Distributions ship such programs for years, so their runtime is patched to read zero.

// fileID identifies the content of an executable.
type fileID struct {
	device, inode uint64
	changed       syscall.Timespec
}

var tickEdits sync.Map // []edit by fileID, with addresses that count from the entry point

// silenceTicks patches the thread's program, if it is an old Go program. Entry is where that has been loaded.
func (t *Thread) silenceTicks(entry uint64) error {
	var st syscall.Stat_t
	if syscall.Stat(t.Proc("exe"), &st) != nil {
		return nil
	}
	id := fileID{st.Dev, st.Ino, st.Ctim}
	edits, known := tickEdits.Load(id)
	if !known {
		edits, _ = tickEdits.LoadOrStore(id, findTickReads(t.Proc("exe")))
	}
	for _, e := range edits.([]edit) {
		if err := t.Process.write(edit{entry + e.address, e.code}); err != nil {
			return err
		}
	}
	return nil
}

func findTickReads(executable string) (edits []edit) {
	info, err := buildinfo.ReadFile(executable)
	if err != nil || !version.IsValid(info.GoVersion) || version.Compare(info.GoVersion, "go1.22") >= 0 {
		return nil
	}
	f, err := elf.Open(executable)
	if err != nil {
		return nil
	}
	defer f.Close()
	section := f.Section(".text")
	if section == nil {
		return nil
	}
	text, _ := section.Data() // without it nothing is found
	for _, read := range arch.OldGoTicks {
		if at := bytes.Index(text, read.Old); at >= 0 {
			edits = append(edits, edit{section.Addr + uint64(at) - f.Entry, read.New})
		}
	}
	return edits
}

//go:build linux && (amd64 || arm64)

package child

import (
	"bytes"
	"debug/elf"
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"sync"
	"syscall"
	"unsafe"

	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child/internal/arch"
)

// The addresses of the clock page: see package arch.
const pageSize, clockCode, clockData = arch.PageSize, arch.ClockCode, arch.ClockData

// SpareCode is a part of the code page that this package leaves empty. All processes of a group can run what WriteCode puts there.
const SpareCode, SpareCodeSize = arch.SpareCode, arch.SpareCodeSize

// Clocks is how many clock ids, from 0, a program reads without a trap.
const Clocks = arch.Clocks

// Clock is the time that the programs of a group see.
type Clock = arch.Clock

// newClockPage maps the page in this process, and returns its descriptor.
func (g *Group) newClockPage() (fd int, err error) {
	if fd, err = memoryFile(arch.CodePage()); err != nil {
		return -1, err
	}
	if err = syscall.Ftruncate(fd, arch.ClockSize); err == nil {
		g.page, err = syscall.Mmap(fd, 0, arch.ClockSize, syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_SHARED)
	}
	if err != nil {
		syscall.Close(fd)
		return -1, fmt.Errorf("mapping the clock page: %w", err)
	}
	g.Clock = (*Clock)(unsafe.Pointer(&g.page[pageSize]))
	return fd, nil
}

// prepare is called at the first trapped call of a new program, which comes before it reads a clock or its random
// bytes. It replaces those bytes, maps the clock page and redirects the vDSO to it.
func (t *Thread) prepare(random [16]byte) error {
	const atEntry, atRandom, atVDSO = 9, 25, 33
	auxv, err := os.ReadFile(t.Proc("auxv"))
	if err != nil {
		return err
	}
	values := map[uint64]uint64{}
	for ; len(auxv) >= 16; auxv = auxv[16:] {
		values[binary.LittleEndian.Uint64(auxv)] = binary.LittleEndian.Uint64(auxv[8:])
	}
	t.Write(values[atRandom], random[:])
	if err := t.lead(arch.MapClock(t.stop())); err != nil {
		return err
	}
	if !t.Read(clockData, make([]byte, 1)) {
		return errors.New("the program cannot map executable shared memory, which its clock needs")
	}
	return errors.Join(t.redirectVDSO(values[atVDSO]), t.silenceTicks(values[atEntry]), t.rewriteProgram(values[atEntry]))
}

func (t *Thread) redirectVDSO(base uint64) error {
	if base == 0 {
		return nil // without a vDSO every reading is a system call
	}
	offsets, err := t.vdsoOffsets(base)
	if err != nil {
		return fmt.Errorf("reading the vDSO: %w", err)
	}
	var jumps []edit
	for i, symbol := range arch.VDSOFunctions {
		offset, exists := offsets[symbol]
		if !exists {
			continue
		}
		old, _ := Load[[4]byte](t, base+offset)
		jump := arch.Redirect(base+offset, clockCode+uint64(i)*arch.CodeSize, old)
		if jump == nil {
			return fmt.Errorf("the vDSO is at %#x, out of reach of the clock page", base)
		}
		jumps = append(jumps, edit{base + offset, jump})
	}
	return t.Process.write(jumps...)
}

// vdso has the offsets of the symbols of the vDSO, which are the same in all processes.
var vdso struct {
	sync.Mutex
	offsets map[string]uint64
}

func (t *Thread) vdsoOffsets(base uint64) (map[string]uint64, error) {
	vdso.Lock()
	defer vdso.Unlock()
	if vdso.offsets != nil {
		return vdso.offsets, nil
	}
	content := make([]byte, 8*pageSize)
	t.Read(base, content) // the image is shorter, and what follows it need not be mapped
	file, err := elf.NewFile(bytes.NewReader(content))
	if err != nil {
		return nil, err
	}
	symbols, err := file.DynamicSymbols()
	if err != nil {
		return nil, err
	}
	vdso.offsets = map[string]uint64{}
	for _, s := range symbols {
		vdso.offsets[s.Name] = s.Value
	}
	return vdso.offsets, nil
}

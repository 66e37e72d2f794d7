//go:build linux && amd64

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
)

// The clock page is a page of code and one of data. Without address randomization they lie in the gap between
// the libraries and the stack, close enough to the vDSO for a relative jump.
const (
	pageSize  = 4096
	clockCode = 0x7ffff8800000
	clockData = clockCode + pageSize
	clockSize = EmptyAddress + pageSize - clockCode // with the scratch area

	// The code page begins with the functions of the vDSO, and ends with these.
	substituteCode = clockData - 1*codeSize
	parkCode       = clockData - 2*codeSize
	interjectCode  = clockData - 3*codeSize
	forkCode       = clockData - 4*codeSize
	ticksCode      = clockData - 5*codeSize
	randomCode     = clockData - 6*codeSize
	saveCode       = clockData - 7*codeSize
	agentCode      = clockData - 8*codeSize
	pollCode       = clockData - 9*codeSize
)

// SpareCode is a part of the code page that this package leaves empty. All processes of a group can run what is written there.
const SpareCode, SpareCodeSize = clockCode + 6*codeSize, 4 * codeSize

// A Go program sleeps for pollPause nanoseconds after so many polls without a trapped call, which is about as long as they take on
// a real processor. Other threads then run, and the runtime preempts the goroutine when it has had its time. Unlike a
// timer, a count stops the program at the same instruction in every run.
//
//lint:ignore U1000 only the assembly code uses them
const pollsPerPause, pollPause = 10_000, 1_000_000

// Clocks is how many clock ids, from 0, a program reads without a trap.
const Clocks = 8

// A reading's jitter is taken from the upper half of the product of the time and this odd number.
const jitterFactor = 0x61c8864680b583eb

// Clock is the time that the programs of a group see, in nanoseconds.
type Clock struct {
	Now     int64         // of the monotonic clock
	Limit   int64         // a reading beyond it is trapped
	Offsets [Clocks]int64 // of each clock from Now
	// A reading takes Step, so that no two are equal, and some of the bits of Jitter, which depend only on Now.
	Step, Jitter int64
	// Random is the state of the generator that stands in for rdrand.
	Random uint64

	// The arguments of the other code in the page.
	substitute  Call   // see Thread.Substitute
	resume      uint64 // where a parked thread goes on
	interjected Call   // see Thread.interject
	result      int64  // of that call
	scratch     SignalInfo
	fork        forkCall
	polls       uint64 // since a thread was last resumed
}

// Read takes a reading of the monotonic clock.
func (c *Clock) Read() int64 {
	c.Now += c.Step + int64(uint64(c.Now)*jitterFactor>>32)&c.Jitter
	return c.Now
}

// redirected are the functions of the vDSO that the clock page replaces, in the order in which it has them.
var redirected = []struct {
	symbol string
	code   *[codeSize]byte
}{
	{"__vdso_clock_gettime", code.clockGettime}, {"__vdso_gettimeofday", code.gettimeofday}, {"__vdso_time", code.time},
	{"__vdso_getcpu", code.getcpu}, {"__vdso_getrandom", code.getrandom},
}

// newClockPage maps the page in this process, and returns its descriptor.
func (g *Group) newClockPage() (fd int, err error) {
	content := make([]byte, pageSize)
	for i, f := range redirected {
		copy(content[i*codeSize:], f.code[:])
	}
	for address, function := range map[int]*[codeSize]byte{
		substituteCode: code.substitute, parkCode: code.park, interjectCode: code.interject, forkCode: code.fork,
		ticksCode: code.ticks, randomCode: code.random, saveCode: code.save, agentCode: code.agent, pollCode: code.poll,
	} {
		copy(content[address-clockCode:], function[:])
	}
	if fd, err = memoryFile(content); err != nil {
		return -1, err
	}
	if err = syscall.Ftruncate(fd, clockSize); err == nil {
		g.page, err = syscall.Mmap(fd, 0, clockSize, syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_SHARED)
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
	const mapClockSize = 128
	undo, err := t.Process.patch(t.pc, code.mapClock[:mapClockSize])
	if err != nil {
		return err
	}
	if err := errors.Join(t.Return(int64(t.Number)), undo.apply(t.Process)); err != nil {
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
	for i, f := range redirected {
		offset, exists := offsets[f.symbol]
		if !exists {
			continue
		}
		const jump, jumpSize = 0xe9, 5
		distance := int64(clockCode+i*codeSize) - int64(base+offset+jumpSize)
		if distance != int64(int32(distance)) {
			return fmt.Errorf("the vDSO is at %#x, out of reach of the clock page", base)
		}
		if _, err := t.Process.patch(base+offset, binary.LittleEndian.AppendUint32([]byte{jump}, uint32(distance))); err != nil {
			return err
		}
	}
	return nil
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

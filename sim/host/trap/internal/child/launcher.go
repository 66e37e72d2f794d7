//go:build linux && (amd64 || arm64)

package child

import (
	"bytes"
	"debug/elf"
	"encoding/binary"
	"math"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/abi"
	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child/internal/arch"
)

// The launcher's image is one segment: its headers and code, the table of calls, and the data that the calls point to.
const (
	launcherTable = arch.LauncherTable
	launcherBase  = launcherTable &^ (pageSize - 1)
	launcherData  = launcherBase + 0x8000
)

// The descriptors with which the launcher starts, and those through which it sends the listener.
const (
	lifelineAtStart = iota
	socketAtStart
	clockAtStart
	imageAtStart

	socketFD   = clockFD + 1
	listenerFD = clockFD + 2
)

const (
	sysCloseRange = 436

	addrNoRandomize = 0x40000
	setNoNewPrivs   = 38

	setModeFilter = 1
	// With waitKillable, a signal does not interrupt a call that has been received: the simulation decides when it arrives.
	// specAllow keeps older kernels from turning on speculation barriers, which slow programs down.
	specAllow, newListener, waitKillable = 1 << 2, 1 << 3, 1 << 5
)

// image builds the launcher.
type image struct {
	table, data []byte
}

func (m *image) call(number uint64, args ...uint64) {
	row := [6]uint64{number}
	copy(row[1:], args)
	m.table = append(m.table, bytesOf(&row)...)
}

// put adds data, and returns its address.
func (m *image) put(b []byte) uint64 {
	address := uint64(launcherData + len(m.data))
	m.data = append(append(m.data, b...), make([]byte, 8-len(b)%8)...) // aligns the next, and terminates a string
	return address
}

func (m *image) words(words ...uint64) uint64 {
	var b []byte
	for _, w := range words {
		b = binary.LittleEndian.AppendUint64(b, w)
	}
	return m.put(b)
}

func (m *image) strings(all []string) uint64 {
	var pointers []uint64
	for _, s := range all {
		pointers = append(pointers, m.put([]byte(s)))
	}
	return m.words(pointers...)
}

// launcherFor returns the executable that becomes the command, under the filter.
func launcherFor(c Command, policy Policy) []byte {
	var m image
	m.resetInheritance()
	m.arrangeDescriptors()
	m.awaitLifeline()
	var filter []byte
	for _, instruction := range policy.compile() {
		filter = append(filter, bytesOf(&instruction)...)
	}
	m.call(syscall.SYS_PRCTL, setNoNewPrivs, 1)
	m.call(abi.SysSeccomp, setModeFilter, specAllow|newListener|waitKillable, m.words(uint64(len(filter)/8), m.put(filter)))
	rights := syscall.UnixRights(listenerFD)
	m.call(syscall.SYS_SENDMSG, socketFD, m.words(0, 0, m.words(m.words(0), 1), 1, m.put(rights), uint64(len(rights)), 0), 0, launcherMark)
	m.call(syscall.SYS_EXECVE, m.put([]byte(c.Path)), m.strings(c.Args), m.strings(c.Env))
	return m.executable(arch.Launcher())
}

// Spawner returns an executable that forks, and then calls execve. Its child forks for ever, and each grandchild calls execve too.
func Spawner() []byte { return new(image).executable(arch.Spawner()) }

// awaitLifeline waits for the byte that says that the lifeline is armed. If the simulator dies before it has sent that, the
// read ends and the empty write fails. Under the filter the launcher would instead wait for ever, on its own listener.
func (m *image) awaitLifeline() {
	buffer := m.words(0)
	m.call(syscall.SYS_MPROTECT, buffer&^(pageSize-1), pageSize, syscall.PROT_READ|syscall.PROT_WRITE) // the image is read-only
	m.call(syscall.SYS_READ, socketFD, buffer, 1)
	m.call(syscall.SYS_WRITE, socketFD, buffer, 0)
}

// resetInheritance makes what a process inherits the same, whoever has started this one.
func (m *image) resetInheritance() {
	if !randomized() {
		m.call(syscall.SYS_PERSONALITY, addrNoRandomize)
	}
	m.call(syscall.SYS_UMASK, 0o022)
	zeros := m.words(0, 0, 0, 0)
	for signal := syscall.Signal(1); signal < 32; signal++ {
		if signal != syscall.SIGKILL && signal != syscall.SIGSTOP {
			m.call(syscall.SYS_RT_SIGACTION, uint64(signal), zeros, 0, 8)
		}
	}
	const setMask = 2
	m.call(syscall.SYS_RT_SIGPROCMASK, setMask, zeros, 0, 8)
	m.limit(syscall.RLIMIT_NOFILE, endFD)
	m.limit(syscall.RLIMIT_STACK, StackSize)
	m.limit(syscall.RLIMIT_CORE, 1) // unlike 0, this also prevents a dump into a pipe
}

// StackSize is the limit of the main thread's stack.
const StackSize = arch.StackSize

func (m *image) limit(resource int, value uint64) {
	var now syscall.Rlimit
	if syscall.Getrlimit(resource, &now) == nil {
		value = min(value, now.Max)
	}
	m.call(syscall.SYS_SETRLIMIT, uint64(resource), m.words(value, value))
}

// arrangeDescriptors leaves the clock page, the socket, and copies of the lifeline as placeholders.
func (m *image) arrangeDescriptors() {
	m.call(syscall.SYS_DUP3, socketAtStart, socketFD, syscall.O_CLOEXEC)
	m.call(syscall.SYS_DUP3, clockAtStart, clockFD)
	for fd := uint64(1); fd < clockFD; fd++ {
		m.call(syscall.SYS_DUP3, lifelineAtStart, fd)
	}
	m.call(sysCloseRange, listenerFD, math.MaxUint32)
}

func (m *image) executable(instructions []byte) []byte {
	const headerSize, segmentSize = 64, 56
	size := uint64(launcherData - launcherBase + len(m.data))
	header := elf.Header64{
		Ident: [16]byte{0x7f, 'E', 'L', 'F', byte(elf.ELFCLASS64), byte(elf.ELFDATA2LSB), byte(elf.EV_CURRENT)},
		Type:  uint16(elf.ET_EXEC), Machine: uint16(abi.ELFMachine), Version: uint32(elf.EV_CURRENT),
		Entry: launcherBase + headerSize + segmentSize, Phoff: headerSize, Ehsize: headerSize, Phentsize: segmentSize, Phnum: 1,
	}
	segment := elf.Prog64{Type: uint32(elf.PT_LOAD), Flags: uint32(elf.PF_R | elf.PF_X), Vaddr: launcherBase, Filesz: size, Memsz: size, Align: pageSize}
	b := make([]byte, size)
	copy(b, bytes.Join([][]byte{bytesOf(&header), bytesOf(&segment), instructions}, nil))
	copy(b[launcherTable-launcherBase:], m.table)
	copy(b[launcherData-launcherBase:], m.data)
	return b
}

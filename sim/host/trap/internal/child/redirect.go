//go:build linux && (amd64 || arm64)

package child

import (
	"cmp"
	"encoding/binary"
	"errors"
	"path"
	"strconv"
	"strings"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child/internal/arch"
)

const scratchAddress, scratchSize = arch.ScratchAddress, arch.ScratchSize

// EmptyAddress is where every program has a page of zeros.
const EmptyAddress = arch.EmptyAddress

// executablePath is the path of a memory file that has been installed for execve.
var executablePath = "/proc/self/fd/" + strconv.Itoa(SpareFD)

// Executable is a binary, with the arguments that it gets before those of the caller of execve.
type Executable struct {
	Path    string // of a real file; empty: it is Content
	Content []byte
	Before  []string
	// NameRoom is the least length of the path that the kernel gets. It copies that to the new stack, for AT_EXECFN, where a
	// name of this length can then replace it.
	NameRoom int
}

// pathForKernel returns an equivalent path that has at least a length. An empty one stands for executablePath.
func pathForKernel(file string, length int) string {
	file = cmp.Or(file, executablePath)
	if len(file) < length && !path.IsAbs(file) {
		return "./" + strings.Repeat("/", max(0, length-len(file)-len("./"))) + file
	}
	return strings.Repeat("/", max(0, length-len(file))) + file
}

// Redirect replaces the call that the thread is stopped in by one of execve, for Exec. The pointers to the other arguments
// and the address of the environment are in the thread's memory. If it fails, the thread stays in its own call.
func (t *Thread) Redirect(e Executable, arguments []uint64, environment uint64) (failed syscall.Errno, err error) {
	area := t.Process.group.page[scratchAddress-clockCode:][:scratchSize]
	text := []byte(pathForKernel(e.Path, e.NameRoom) + "\x00")
	var pointers []byte
	for _, s := range e.Before {
		pointers = binary.LittleEndian.AppendUint64(pointers, scratchAddress+uint64(len(text)))
		text = append(append(text, s...), 0)
	}
	pointers = binary.LittleEndian.AppendUint64(append(pointers, Bytes(arguments)...), 0)
	at := (len(text) + 7) &^ 7
	if at+len(pointers) > len(area) {
		return syscall.E2BIG, nil
	}
	copy(area, text)
	copy(area[at:], pointers)
	if e.Path == "" {
		if err := t.installExecutable(e.Content); err != nil {
			return 0, err
		}
	}
	call := Call{Number: syscall.SYS_EXECVE, Args: [6]uint64{scratchAddress, scratchAddress + uint64(at), environment}}
	if err = t.Substitute(call); err == nil && t.Call != call {
		err = errors.New("a signal handler has run within a call of execve")
	}
	return 0, err
}

func (t *Thread) installExecutable(content []byte) error {
	fd, err := memoryFile(content)
	if err != nil {
		return err
	}
	defer syscall.Close(fd)
	if !t.Install(SpareFD, fd) {
		return errors.New("a process cannot be given the memory file that it is to execute")
	}
	return nil
}

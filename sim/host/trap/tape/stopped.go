//go:build linux && (amd64 || arm64)

package tape

import (
	"os"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child"
)

// The methods in this file inspect or change a thread that stays stopped. Each is that of child.Thread.

// Read copies from the thread's memory.
func (t *Thread) Read(address uint64, b []byte) (ok bool) {
	if t.session.ask("read", t.number, address, uint64(len(b))) {
		ok = t.real.Read(address, b)
	}
	t.session.keepSparse(b)
	keep(t.session, &ok)
	return ok
}

// Write copies to the thread's memory.
func (t *Thread) Write(address uint64, b []byte) (ok bool) {
	if t.session.ask("write", t.number, address, t.session.sumOfBytes(b)) {
		ok = t.real.Write(address, b)
	}
	keep(t.session, &ok)
	return ok
}

// WriteCode is Write for instructions.
func (t *Thread) WriteCode(address uint64, code []byte) (ok bool) {
	if t.session.ask("write code", t.number, address, t.session.sumOfBytes(code)) {
		ok = t.real.WriteCode(address, code)
	}
	keep(t.session, &ok)
	return ok
}

// Load reads a value that has no pointers.
func Load[T comparable](t *Thread, address uint64) (v T, ok bool) {
	ok = t.Read(address, bytesOf(&v))
	return v, ok
}

// Store writes a value that has no pointers.
func Store[T comparable](t *Thread, address uint64, v T) bool { return t.Write(address, bytesOf(&v)) }

// String reads a C string.
func (t *Thread) String(address uint64) (text string, ok bool) {
	if t.session.ask("string", t.number, address) {
		text, ok = t.real.String(address)
	}
	keep(t.session, &ok)
	return t.session.keepString(text), ok
}

func (s *Session) keepString(text string) string {
	if !s.taping() {
		return text
	}
	b := []byte(text)
	keepAll(s, &b)
	return string(b)
}

// Install makes a descriptor of the thread's process refer to a file of this process.
func (t *Thread) Install(fd, ours int) (ok bool) {
	if t.session.ask("install", t.number, uint64(fd), t.session.fileNumber(ours)) {
		ok = t.real.Install(fd, ours)
	}
	keep(t.session, &ok)
	return ok
}

// InstallSignalFile is Install for a new signalfd.
func (t *Thread) InstallSignalFile(fd int, mask child.SignalSet) (ok bool) {
	if t.session.ask("install signalfd", t.number, uint64(fd), uint64(mask)) {
		ok = t.real.InstallSignalFile(fd, mask)
	}
	keep(t.session, &ok)
	return ok
}

// MapCode gives the thread's process executable memory.
func (t *Thread) MapCode(address, size uint64) (ok bool) {
	if t.session.ask("map code", t.number, address, size) {
		ok = t.real.MapCode(address, size)
	}
	keep(t.session, &ok)
	return ok
}

// MemoryFiles returns the mappings of memory files.
func (t *Thread) MemoryFiles() (all []child.Mapping) {
	if t.session.ask("memory files", t.number) {
		all = t.real.MemoryFiles()
	}
	keepAll(t.session, &all)
	return all
}

// Word is a child.Word.
type Word = child.Word

// FindInLibrary returns the static variables of a shared library whose values are from least to most.
func (t *Thread) FindInLibrary(name string, least, most int64) (found []Word) {
	if t.session.ask("find in library", t.number, sumOf(t.session, name), uint64(least), uint64(most)) {
		found = t.real.FindInLibrary(name, least, most)
	}
	keepAll(t.session, &found)
	return found
}

// FindInNativeHeap is FindInLibrary for anonymous memory.
func (t *Thread) FindInNativeHeap(least, most int64) (found []Word) {
	if t.session.ask("find in heap", t.number, uint64(least), uint64(most)) {
		found = t.real.FindInNativeHeap(least, most)
	}
	keepAll(t.session, &found)
	return found
}

// ProcFile returns one of the thread's files in the real /proc, or nothing.
func (t *Thread) ProcFile(name string) (content []byte) {
	if t.session.ask("proc", t.number, sumOf(t.session, name)) {
		content, _ = os.ReadFile(t.real.Proc(name))
	}
	keepAll(t.session, &content)
	return content
}

// Executable returns the real path of the thread's program, or "".
func (t *Thread) Executable() (path string) {
	if t.session.ask("executable", t.number) {
		path, _ = os.Readlink(t.real.Proc("exe"))
	}
	return t.session.keepString(path)
}

// RobustList returns the address of the thread's list of robust futexes.
func (t *Thread) RobustList() (head uint64) {
	if t.session.ask("robust list", t.number) {
		head = t.real.RobustList()
	}
	keep(t.session, &head)
	return head
}

// Signals returns the thread's signal state.
func (t *Thread) Signals() (state child.Signals) {
	if t.session.ask("signals", t.number) {
		state = t.real.Signals()
	}
	keep(t.session, &state)
	return state
}

// Signal makes a signal pending for the thread.
func (t *Thread) Signal(signal syscall.Signal) {
	if t.session.ask("signal", t.number, uint64(signal)) {
		t.real.Signal(signal)
	}
}

// SignalProcess makes a signal pending for its process.
func (t *Thread) SignalProcess(signal syscall.Signal) {
	if t.session.ask("signal process", t.number, uint64(signal)) {
		t.real.SignalProcess(signal)
	}
}

// Queue is Signal or SignalProcess, with the information that the program is to get.
func (t *Thread) Queue(info child.SignalInfo, toProcess bool, state child.Signals) {
	if s := t.session; s.ask("queue", t.number, sumOf(s, info), sumOf(s, toProcess), sumOf(s, state)) {
		t.real.Queue(info, toProcess, state)
	}
}

// ActionFlags returns the flags of the action for a signal.
func (t *Thread) ActionFlags(signal syscall.Signal, state child.Signals) (flags uint64) {
	if t.session.ask("action", t.number, uint64(signal), sumOf(t.session, state)) {
		flags = t.real.ActionFlags(signal, state)
	}
	keep(t.session, &flags)
	return flags
}

//go:build linux && (amd64 || arm64)

package trap

import (
	"bytes"
	"debug/elf"
	"encoding/binary"
	"fmt"
	"os"
	"path"
	"slices"
	"strconv"
	"strings"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/callsites/processes"
	"github.com/zoobreak/zoobreak/sim/host/abi"
	"github.com/zoobreak/zoobreak/sim/host/internal/image"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
)

// The real kernel knows nothing of the private layer. So the file to execute is found here, and so is the interpreter of a
// script. The kernel gets the real path of a binary, or a copy of one that the layer has.

// executable is the binary that a call of execve comes to.
type executable struct {
	child.Executable
	name string // its path on the simulated host, without links

	inContainer bool // its name means another file to the real kernel
	runsAsRoot  bool // it has the set-user-ID bit

	jvm program.Launch // the arguments that it really gets, if it is a JVM; /proc shows those that it was given
}

func (t *thread) execve() result {
	if t.process.becomes != nil {
		return t.become()
	}
	at, errno := t.locateArg(path0, true)
	if errno != 0 {
		return fail(errno)
	}
	return t.executeAt(at, t.text(t.Args[0]), t.Args[1], t.Args[2])
}

func (t *thread) execveat() result {
	at, errno := t.locateWith(at0, t.int(4))
	if errno != 0 {
		return fail(errno)
	}
	name := t.text(t.Args[1])
	if !path.IsAbs(name) && t.int(0) != atCwd {
		name = path.Join("/dev/fd", strconv.Itoa(t.int(0)), name)
	}
	return t.executeAt(at, name, t.Args[2], t.Args[3])
}

// executeAt executes the file that a program has called by a name. The addresses are those of its arguments and its environment.
func (t *thread) executeAt(at location, name string, argv, envp uint64) result {
	if t.host.isCommandLink(name) {
		return t.executeCommand(path.Base(name), argv, envp)
	}
	e, errno := t.findExecutable(at, name, 0)
	if errno != 0 {
		if t.host.rules.RealDescriptorRange && at.real { // the real kernel was asked, with random bytes for the new program
			t.host.randomBytes(16)
		}
		return fail(errno)
	}
	pointers, args := t.arguments(argv)
	if t.faulted {
		return fail(syscall.EFAULT)
	}
	if e.Before != nil && t.host.isFirstInPath(name, args) { // the script may be a wrapper
		return t.executeCommand(args[0], argv, envp)
	}
	t.noteCommand(args)
	t.addJVMOptions(&e, jvmStart{args: args, pointers: pointers, env: t.environmentAt(envp)})
	return t.executeFound(e, name, pointers, args, envp)
}

// noteCommand reports what a copy of the first process executes.
func (t *thread) noteCommand(args []string) {
	if h := t.host; slices.Equal(t.process.args, h.first.args) {
		h.guest.scriptExecutes(t.process.id, args)
	}
}

// executeFound takes the caller's arguments with their addresses. Those that the binary gets before them replace the first.
func (t *thread) executeFound(e executable, name string, pointers []uint64, args []string, envp uint64) result {
	if e.Before != nil && len(args) > 0 {
		pointers, args = pointers[1:], args[1:]
	}
	shown := slices.Concat(e.Before, args)
	if n := e.jvm.Replaced; n > 0 {
		fromBefore := min(n, len(e.Before))
		e.Before, pointers = slices.Concat(e.jvm.Args, e.Before[fromBefore:]), pointers[n-fromBefore:]
	}
	t.DependOn(t.host.program.Dir, e.Path)
	t.host.padPath(&e, name)
	if t.Number != syscall.SYS_EXECVE || !e.isReally(name) {
		if errno, err := t.Redirect(e.Executable, pointers, envp); !t.host.survived(t, err) {
			return gone
		} else if errno != 0 {
			return fail(errno)
		}
	}
	r := t.execute(shown)
	if r == again {
		t.process.setProgram(e, name)
		t.afterExec(e.runsAsRoot)
		t.fixAuxiliaryVector(name)
	}
	return r
}

func (p *process) setProgram(e executable, calledAs string) {
	const maxCommand = 15
	base := path.Base(calledAs)
	p.futures = futures{}
	p.executable, p.command, p.sites, p.points = e.name, base[:min(len(base), maxCommand)], nil, nil
	p.jvm, p.unlisted, p.hasOurOptions = e.jvm.Of, e.jvm.Unlisted, e.jvm.Replaced > 0
	p.isUsersGo = p.host.guest.isUsersGo(e.name)
	p.host.guest.noteRuntime(processes.IsReadable(e.name) || p.isUsersGo)
}

// isReally reports whether the real kernel finds the binary by this name too.
func (e executable) isReally(name string) bool {
	if e.Before != nil || e.Path == "" || e.inContainer || len(e.Path) == paddedLength || !path.IsAbs(name) {
		return false
	}
	if name == e.Path {
		return true
	}
	named, _ := os.Stat(name)
	found, _ := os.Stat(e.Path)
	return !strings.Contains(name, "/proc/") && !strings.Contains(name, "/dev/") && os.SameFile(named, found)
}

func (t *thread) findExecutable(at location, name string, depth int) (executable, syscall.Errno) {
	const maxInterpreters, headerSize = 4, 256
	f, errno := t.openExecutable(at)
	if errno != 0 {
		return executable{}, errno
	}
	defer f.Close(0)
	header := make([]byte, headerSize)
	n, _ := f.ReadAt(header, 0)
	line, isScript := bytes.CutPrefix(header[:n], []byte("#!"))
	if machine, isBinary := machineOf(header[:n]); isBinary && !abi.MayExecute(machine) {
		return executable{}, t.refuseForeign(name, machine)
	}
	if !isScript && t.host.container() != nil {
		return t.binaryInContainer(f)
	} else if !isScript {
		return binaryOf(f), 0
	}
	words := interpreterOf(line)
	switch at, errno = t.resolve(atCwd, words[0], true); {
	case words[0] == "":
		return executable{}, syscall.ENOEXEC
	case depth == maxInterpreters:
		return executable{}, syscall.ELOOP
	case errno != 0:
		return executable{}, errno
	}
	e, errno := t.findExecutable(at, words[0], depth+1)
	if e.Before != nil { // the interpreter is a script too, and its name is the last of them
		words = words[1:]
	}
	e.Before = slices.Concat(e.Before, words, []string{name})
	return e, errno
}

// machineOf returns the processor that the header of an ELF file names.
func machineOf(header []byte) (m elf.Machine, isBinary bool) {
	const machineAt = 18
	if len(header) < machineAt+2 || !bytes.HasPrefix(header, []byte(elf.ELFMAG)) {
		return 0, false
	}
	return elf.Machine(binary.LittleEndian.Uint16(header[machineAt:])), true
}

// refuseForeign is also for the first command, which has no real thread yet, and whose error names it.
func (t *thread) refuseForeign(name string, m elf.Machine) syscall.Errno {
	if t.Thread != nil {
		t.refuse(fmt.Sprintf("%s, which is built for %s and not for %s", name, strings.TrimPrefix(m.String(), "EM_"), abi.Machine), syscall.ENOEXEC)
	}
	return syscall.ENOEXEC
}

func (t *thread) openExecutable(at location) (*fs.File, syscall.Errno) {
	const maxCopy = 1 << 30
	switch st, errno := t.statAt(at, true); {
	case errno != 0:
		return nil, errno
	case at.mount == nil || st.Mode&syscall.S_IFMT != syscall.S_IFREG:
		return nil, syscall.EACCES
	case st.Size > maxCopy && !at.real:
		return nil, syscall.ENOMEM
	}
	return at.mount.OpenExecutable(at.dir, at.path)
}

// interpreterOf returns the interpreter that the first line of a script names, and its one argument if there is one.
func interpreterOf(header []byte) []string {
	line := string(header)
	if end := strings.IndexAny(line, "\n\x00"); end >= 0 {
		line = line[:end]
	}
	line = strings.Trim(line, " \t")
	if blank := strings.IndexAny(line, " \t"); blank >= 0 {
		return []string{line[:blank], strings.TrimLeft(line[blank:], " \t")}
	}
	return []string{line}
}

func binaryOf(f *fs.File) (e executable) {
	e.name, _ = f.Path()
	if real, ok := f.Source().(*image.File); ok {
		e.Path = real.Path
		return e
	}
	e.Content = make([]byte, f.Stat().Size)
	f.ReadAt(e.Content, 0)
	return e
}

// arguments reads a list of strings. One that is too long stays empty; only /proc shows them.
func (t *thread) arguments(address uint64) (pointers []uint64, all []string) {
	for ; address != 0 && !t.faulted; address += 8 {
		pointer := load[uint64](t, address)
		if pointer == 0 {
			break
		}
		s, _ := t.String(pointer)
		pointers, all = append(pointers, pointer), append(all, s)
	}
	return pointers, all
}

// firstCommand returns how the launcher starts the program, which may be a file of the layer, and the state of its process.
func (h *host) firstCommand() (child.Command, *process, syscall.Errno) {
	p := h.program
	t := &thread{host: h, process: &process{host: h, umask: 0o022, descriptors: map[int]descriptor{}}}
	at, errno := t.resolve(atCwd, p.WorkDir, true)
	if errno == 0 && t.enter(at) != 0 { // an earlier incarnation has removed it
		t.process.cwd, _ = h.mounts[0].Directory(nil, "/")
	}
	if at, errno = t.resolve(atCwd, p.Path, true); errno != 0 {
		return child.Command{}, nil, errno
	}
	e, errno := t.findExecutable(at, p.Path, 0)
	t.addJVMOptions(&e, jvmStart{args: p.Args, env: func() []string { return h.guest.environment(p) }, isCommand: true})
	h.padPath(&e, p.Path)
	c := child.Command{Path: e.Path, Content: e.Content, NameRoom: e.NameRoom, Args: p.Args, Env: h.guest.environment(h.program), Dir: p.Dir}
	if e.Before != nil {
		c.Args = slices.Concat(e.Before, p.Args[1:])
		t.process.wrapper = wrapper{p.Path, p.Args[1:]}
	} else if e.isReally(p.Path) {
		c.Path = p.Path
	}
	t.process.args = c.Args
	if n := e.jvm.Replaced; n > 0 {
		c.Args = slices.Concat(e.jvm.Args, p.Args[n:])
	}
	t.process.setProgram(e, p.Path)
	h.startAsSpawner(&c, t.process)
	return c, t.process, errno
}

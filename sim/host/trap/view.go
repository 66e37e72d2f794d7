//go:build linux && (amd64 || arm64)

package trap

import (
	"cmp"
	"path"
	"slices"
	"strings"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/view"
)

// The real kernel tells a program about the real machine in two places: on its first stack, and in /proc/PID/maps.

// paddedLength is the length that padPath gives a path.
const paddedLength = 1024

// padPath is for a binary whose real path differs between users. The kernel copies that path to the top of the stack, so its
// length would move all that is below. It also leaves room there for the name by which the binary was called.
func (h *host) padPath(e *executable, calledAs string) {
	if !h.rules.NoAuxiliaryVector {
		e.NameRoom = len(calledAs)
	}
	if h.program.View != nil && path.IsAbs(e.Path) && (e.Path != e.name || e.inContainer) {
		h.noteMapped(e.Path, e.name)
		e.Path = strings.Repeat("/", max(0, paddedLength-len(e.Path))) + e.Path
	}
}

// noteMapped remembers by which path the host knows a real file that is in a process's memory.
func (h *host) noteMapped(file, name string) {
	if h.mapped == nil {
		h.mapped = map[string]string{}
	}
	h.mapped[file] = name
}

// simulatedMaps takes the real file maps, and replaces the paths, devices and inode numbers of files.
func (h *host) simulatedMaps(maps []byte) (simulated []byte) {
	if h.program.View == nil || h.container() != nil {
		return h.mapsInContainer(maps)
	}
	for line := range strings.Lines(string(maps)) {
		if at := strings.IndexByte(line, '/'); at >= 0 {
			file := line[at : len(line)-1]
			line = strings.Join(strings.Fields(line)[:3], " ") + " fe:00 1 " + cmp.Or(h.mapped[file], h.program.View.Simulated(file)) + "\n"
		}
		simulated = append(simulated, line...)
	}
	return simulated
}

// wrapper is a script in the user's PATH that a process has executed.
type wrapper struct {
	path string
	args []string // without its name
}

// executeCommand executes a command of the user's PATH by its own path, not by a link, because programs look for their files
// beside the path by which they were called.
//
// A wrapper, such as a shim of pyenv, removes its own directory from PATH and executes the same command again. That directory
// is not where it expects it in PATH, so the wrapper is skipped here.
func (t *thread) executeCommand(command string, argv, envp uint64) result {
	pointers, args := t.arguments(argv)
	if t.faulted {
		return fail(syscall.EFAULT)
	}
	p, found := t.process, t.host.program.View.Find(command)
	name, rest := found[0], args[min(1, len(args)):]
	if next := slices.Index(found, p.wrapper.path) + 1; next < len(found) && slices.Equal(rest, p.wrapper.args) {
		name = found[next]
	}
	at, errno := t.resolve(atCwd, name, true)
	if errno != 0 {
		return fail(errno)
	}
	e, errno := t.findExecutable(at, name, 0)
	if errno != 0 {
		return fail(errno)
	}
	if !t.host.rules.JVMOptionsInEnvironment {
		t.addJVMOptions(&e, jvmStart{args: args, pointers: pointers, env: t.environmentAt(envp)})
	}
	switch {
	case e.Before != nil:
		p.wrapper = wrapper{name, rest}
	case len(args) > 0 && path.Base(args[0]) == command:
		e.Before = []string{name}
	}
	t.noteCommand(args)
	return t.executeFound(e, name, pointers, args, envp)
}

// isFirstInPath reports whether a file is called by its bare name, and is what the user's PATH finds for that.
func (h *host) isFirstInPath(name string, args []string) bool {
	v := h.paths()
	if v == nil || v.IsUniform() || len(args) == 0 || args[0] != path.Base(name) {
		return false
	}
	return slices.Index(v.Find(args[0]), name) == 0
}

// isCommandLink reports whether a path is a link in view.Commands to an executable file.
func (h *host) isCommandLink(name string) bool {
	v := h.paths()
	return path.Dir(name) == view.Commands && v.Link(name) != "" && len(v.Find(path.Base(name))) > 0
}

// paths returns how the host's paths differ from the real ones, or nil.
func (h *host) paths() *view.View {
	if h.container() != nil {
		return nil
	}
	return h.program.View
}

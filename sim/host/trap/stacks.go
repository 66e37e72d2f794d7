//go:build linux && (amd64 || arm64)

package trap

import (
	"debug/elf"
	"maps"
	"path"
	"slices"
	"strings"
	"syscall"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
)

// printStacks asks the runtime of each process to print its stacks, and reports whether any can. The JVM and Python go on
// afterwards, and Go exits. Only the kinds of runtime that are selected are asked.
func (h *host) printStacks(selected runtimes) (asked bool) {
	for _, p := range h.processes {
		threads := p.threads()
		if len(threads) == 0 {
			continue
		}
		if s, kind := threads[0].stackSignal(); selected&kind != 0 && threads[0].Signals().Caught.Has(s) {
			asked = true
			h.later(func() {
				h.stopping = h.stopping || selected != goingOn
				if s != syscall.SIGQUIT {
					p.dumpSignal = s
				}
				p.signal(s)
			})
		}
	}
	return asked
}

// printer returns the id of the process that is making a call.
func (h *host) printer() int { return h.caller.process.id }

// connections returns the TCP connections that the processes have open.
func (h *host) connections() (all []history.Connection) {
	var seen []*socketFile
	for _, p := range h.processes {
		for _, fd := range slices.Sorted(maps.Keys(p.descriptors)) {
			s, ok := p.descriptors[fd].file.(*socketFile)
			if !ok || s.Family() == socket.Unix || s.Type() != socket.Stream || slices.Contains(seen, s) {
				continue
			}
			if c, connected := s.Describe(); connected {
				all, seen = append(all, c), append(seen, s)
			}
		}
	}
	return all
}

// stackSignal returns the signal upon which the thread's runtime prints all stacks, and its kind. Both are 0 if there is none.
func (t *thread) stackSignal() (syscall.Signal, runtimes) {
	executable, maps := t.Executable(), t.ProcFile("maps")
	switch {
	case strings.Contains(string(maps), "/libjvm.so"):
		return syscall.SIGQUIT, goingOn
	case strings.HasPrefix(path.Base(executable), "python"): // its fault handler is turned on by the environment
		return t.host.guest.pythonStackSignal(), goingOn
	case isGoProgram(executable):
		return syscall.SIGQUIT, exiting
	}
	return 0, 0
}

func isGoProgram(executable string) bool {
	f, err := elf.Open(executable)
	if err != nil {
		return false
	}
	defer f.Close()
	return f.Section(".go.buildinfo") != nil
}

// pythonStackSignal returns a signal of Python's fault handler. Programs replace its action for SIGABRT, as gunicorn's
// workers do, but have no use for SIGFPE. A run that has been stopped for good has no digest to keep.
func (g *Guest) pythonStackSignal() syscall.Signal {
	if g.config.Rules.PythonStacksOnAbort && g.divert == nil {
		return syscall.SIGABRT
	}
	return syscall.SIGFPE
}

//go:build linux && (amd64 || arm64)

package trap

import (
	"fmt"
	"slices"
	"strings"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/trap/internal/child"
)

// A health check runs inside its container, with the program's files and sockets. The real processes of a host all descend from
// its first. So a container that has a check starts as child.Spawner, which forks before it becomes the program. The copy waits
// in its next fork until a check is due. It is not among the host's processes, so no program can see or signal it.

// healthChecks is the state of a host's checks.
type healthChecks struct {
	spawner *thread
	parked  bool     // it waits in fork
	step    *Step    // of the check that is due or runs, or nil
	process *process // of that check; nil while it is only due
	output  []byte   // its end
}

func (h *host) hasHealthCheck() bool { return h.container() != nil && h.container().Health != nil }

func (c *healthChecks) includes(p *process) bool {
	return c.process != nil && p.session == c.process.session
}

// startAsSpawner changes the first command of a container that has a check.
func (h *host) startAsSpawner(c *child.Command, first *process) {
	if h.hasHealthCheck() {
		c.Path, c.Content, first.becomes = "", child.Spawner(), h.program.Args
	}
}

// parks reports whether a call of fork must wait.
func (t *thread) parks() bool {
	c := &t.host.health
	if t != c.spawner {
		return false
	}
	c.parked = c.step == nil || c.process != nil
	return c.parked
}

// noteSpawn is called for each new process.
func (t *thread) noteSpawn(born *thread) {
	h, p := t.host, born.process
	switch {
	case t.process.becomes != nil:
		h.health.spawner = born
		p.reap()
	case t == h.health.spawner:
		h.health.process, h.health.output = p, nil
		p.becomes = h.container().Health.Command(h.container().Image)
		p.closeIf(func(int, descriptor) bool { return true })
		p.open(device{host: h, minor: nullDevice}, syscall.O_RDONLY)
		p.open(checkOutput{}, syscall.O_WRONLY)
		p.open(checkOutput{}, syscall.O_WRONLY)
	default:
		return
	}
	p.parent, p.creator, p.group, p.session = nil, nil, p.id, p.id
}

// become handles the spawner's call of execve, which gives only the environment.
func (t *thread) become() result {
	h, args := t.host, t.process.becomes
	t.process.becomes = nil
	e, name, errno := t.searchPath(args[0])
	r := fail(errno)
	if errno == 0 {
		t.addJVMOptions(&e, jvmStart{args: args, env: func() []string { return h.guest.environment(h.program) }})
		if e.Before == nil {
			e.Before = args[:1]
		}
		e.Before = slices.Concat(e.Before, args[1:])
		r = t.executeFound(e, name, nil, nil, t.Args[2])
	}
	if r == again || r == gone {
		return r
	}
	why := fmt.Sprint(args[0], " cannot be executed: ", syscall.Errno(-r))
	if t.process == h.first {
		h.over = true
		h.guest.cannotStart(why)
	}
	h.health.output = []byte(why)
	return r
}

func (t *thread) searchPath(command string) (e executable, name string, errno syscall.Errno) {
	for _, name = range t.host.program.Candidates(command) {
		var at location
		if at, errno = t.resolve(atCwd, name, true); errno == 0 {
			e, errno = t.findExecutable(at, name, 0)
		}
		if errno == 0 {
			break
		}
	}
	return e, name, errno
}

// checkOutput keeps the output of a check apart from that of the program, where it could count as a declaration or a cause of death.
type checkOutput struct{ output }

func (checkOutput) write(t *thread, b []byte) (int, syscall.Errno) {
	const kept = 4096
	all := append(t.host.health.output, b...)
	t.host.health.output = all[max(0, len(all)-kept):]
	return len(b), 0
}

func (h *host) checkHealth(step *Step) {
	h.cancelHealthCheck()
	h.health.step = step
	h.later(func() {
		if c := &h.health; c.parked {
			c.parked, c.spawner.wait = false, done(fail(syscall.EAGAIN))
		}
	})
}

// cancelHealthCheck kills the check that runs, if any.
func (h *host) cancelHealthCheck() {
	running := h.health
	h.health.end(Exit{Signal: syscall.SIGKILL})
	if running.process == nil || !h.alive() {
		return
	}
	h.later(func() {
		for _, p := range slices.Clone(h.processes) {
			if running.includes(p) {
				p.terminate(Exit{Signal: syscall.SIGKILL})
			}
		}
	})
}

func (c *healthChecks) end(how Exit) {
	if c.step != nil {
		lines := strings.FieldsFunc(strings.ToValidUTF8(string(c.output), "?"), func(r rune) bool { return r == '\n' || r == '\r' })
		c.step.Exit, c.step.Output = &how, lines[max(0, len(lines)-stepLines):]
	}
	c.step, c.process, c.output = nil, nil, nil
}

//go:build linux && (amd64 || arm64)

package trap

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/internal/procfs"
)

// What a program can set about its own processes and threads.

// withNiceOf calls f with the thread that the arguments of getpriority name. A group or a user stands for the caller.
func (t *thread) withNiceOf(f func(*thread) result) result {
	switch {
	case t.int(0) < 0 || t.int(0) > syscall.PRIO_USER:
		return fail(syscall.EINVAL)
	case t.int(0) == syscall.PRIO_PROCESS && t.int(1) != 0:
		if t = t.host.threadByID(t.int(1)); t == nil {
			return fail(syscall.ESRCH)
		}
	}
	return f(t)
}

func (t *thread) getpriority() result {
	return t.withNiceOf(func(o *thread) result { return result(20 - o.nice) })
}

func (t *thread) setpriority() result {
	return t.withNiceOf(func(o *thread) result {
		nice := min(t.int(2), 19)
		if nice < o.nice {
			return fail(syscall.EACCES)
		}
		o.nice = nice
		return 0
	})
}

// limit is a resource limit. Only that of open files has an effect.
func (p *process) limit(resource int) syscall.Rlimit {
	const unlimited = ^uint64(0)
	if l, set := p.limits[resource]; set {
		return l
	}
	switch resource {
	case syscall.RLIMIT_NOFILE:
		return syscall.Rlimit{Cur: procfs.MaxOpenFiles, Max: procfs.MaxOpenFiles}
	case syscall.RLIMIT_STACK:
		return syscall.Rlimit{Cur: procfs.StackLimit, Max: unlimited}
	case syscall.RLIMIT_CORE:
		return syscall.Rlimit{}
	}
	return syscall.Rlimit{Cur: unlimited, Max: unlimited}
}

// descriptorLimit is the lowest descriptor that the process cannot have.
func (p *process) descriptorLimit() int { return int(p.limit(syscall.RLIMIT_NOFILE).Cur) }

func (t *thread) getrlimit() result { return store(t, t.Args[1], t.process.limit(t.int(0))) }

func (t *thread) setrlimit() result {
	if t.refusesNull(t.Args[1]) {
		return fail(syscall.EFAULT)
	}
	return t.exchangeLimit(t.process, t.int(0), t.Args[1], 0)
}

func (t *thread) prlimit() result {
	return t.withProcess(func(p *process) result { return t.exchangeLimit(p, t.int(1), t.Args[2], t.Args[3]) })
}

// exchangeLimit lets a hard limit be raised, because the program's real machine may have a higher one.
func (t *thread) exchangeLimit(p *process, resource int, newAt, oldAt uint64) result {
	old := p.limit(resource)
	if newAt != 0 {
		l := load[syscall.Rlimit](t, newAt)
		if t.faulted || l.Cur > l.Max {
			return fail(syscall.EINVAL)
		}
		if resource == syscall.RLIMIT_NOFILE {
			l.Cur, l.Max = min(l.Cur, procfs.MaxOpenFiles), min(l.Max, procfs.MaxOpenFiles)
		}
		limits := map[int]syscall.Rlimit{} // the old map is shared with other processes
		maps.Copy(limits, p.limits)
		if resource != syscall.RLIMIT_STACK { // the real stack keeps its size
			limits[resource], p.limits = l, limits
		}
	}
	return storeOptional(t, oldAt, old)
}

// Options of prctl that package syscall lacks.
const (
	readCapability, setTimerSlack, setSubreaper, getSubreaper, getNoNewPrivs = 23, 29, 36, 37, 39
	setTHPDisable, getTHPDisable, ambientCapability, setVMA, setPtracer      = 41, 42, 47, 0x53564d41, 0x59616d61
	getAuxv                                                                  = 0x41555856
)

func (t *thread) prctl() result {
	const nameSize = 16
	if r, handled := t.prctlInContainer(); handled {
		return r
	}
	switch p := t.process; t.int(0) {
	case syscall.PR_SET_NAME:
		name := t.text(t.Args[1])
		t.name = name[:min(len(name), nameSize-1)]
		return 0
	case syscall.PR_GET_NAME:
		var name [nameSize]byte
		copy(name[:], t.name)
		return store(t, t.Args[1], name)
	case syscall.PR_SET_PDEATHSIG:
		if t.Args[1] > maxSignal {
			return fail(syscall.EINVAL)
		}
		p.deathSignal = syscall.Signal(t.int(1))
		return 0
	case syscall.PR_GET_PDEATHSIG:
		return store(t, t.Args[1], int32(p.deathSignal))
	case setSubreaper:
		p.subreaper = t.Args[1] != 0
		return 0
	case getSubreaper:
		if p.subreaper {
			return store(t, t.Args[1], int32(1))
		}
		return store(t, t.Args[1], int32(0))
	case syscall.PR_SET_DUMPABLE, setTHPDisable, setTimerSlack, setVMA, setPtracer, getTHPDisable, ambientCapability:
		return 0
	case syscall.PR_SET_KEEPCAPS: // it matters only to setuid, which the real kernel never makes
		return native
	case syscall.PR_GET_SECUREBITS, readCapability:
		return t.readPrivileges()
	case syscall.PR_GET_DUMPABLE, syscall.PR_GET_KEEPCAPS, getNoNewPrivs:
		return native
	case getAuxv:
		if !t.host.rules.NoAuxiliaryVector {
			return t.getAuxiliaryVector()
		}
	}
	return t.refuse(fmt.Sprint("prctl option ", t.int(0)), syscall.EINVAL)
}

// readPrivileges answers as for a process that nobody has restricted: it has no secure bits, and a full bounding set.
func (t *thread) readPrivileges() result {
	const lastCapability = 40
	switch {
	case t.host.rules.RealUserAndPaths:
		return native
	case t.int(0) == syscall.PR_GET_SECUREBITS:
		return 0
	case t.Args[1] > lastCapability:
		return fail(syscall.EINVAL)
	}
	return 1
}

// withoutLeakSanitizer turns off the check for leaks with which a program under AddressSanitizer ends: it needs ptrace.
func (h *host) withoutLeakSanitizer(env []string) []string {
	const name = "LSAN_OPTIONS="
	if h.rules.LeakSanitizerRuns || slices.ContainsFunc(env, func(entry string) bool { return strings.HasPrefix(entry, name) }) {
		return env
	}
	return append(slices.Clip(env), name+"detect_leaks=0")
}

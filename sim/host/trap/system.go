//go:build linux && (amd64 || arm64)

package trap

import (
	"encoding/binary"
	"fmt"
	"slices"
	"strings"
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/abi"
	"github.com/zoobreak/zoobreak/sim/internal/procfs"
)

// The calls that describe the machine and the process, or that set what has no effect here.

func succeed(*thread) result { return 0 }

func (t *thread) gettid() result { return result(t.id) }

func (t *thread) getpid() result {
	if sender, asks := t.checksSender(); asks {
		return result(sender)
	}
	return result(t.process.id)
}

func (t *thread) getppid() result { return result(t.process.parentID()) }

func (p *process) parentID() int {
	if p.id == 1 {
		return 0
	} else if p.parent == nil {
		return 1
	}
	return p.parent.id
}

// withProcess calls f with the process that argument 0 names, where 0 is the caller.
func (t *thread) withProcess(f func(*process) result) result {
	i := slices.IndexFunc(t.host.processes, func(p *process) bool { return p.id == t.int(0) || t.int(0) == 0 && p == t.process })
	if i < 0 {
		return fail(syscall.ESRCH)
	}
	return f(t.host.processes[i])
}

func (t *thread) getpgrp() result { return result(t.process.group) }

func (t *thread) getpgid() result {
	return t.withProcess(func(p *process) result { return result(p.group) })
}

func (t *thread) getsid() result {
	return t.withProcess(func(p *process) result { return result(p.session) })
}

func (t *thread) setpgid() result {
	return t.withProcess(func(p *process) result {
		if p.group = t.int(1); p.group == 0 {
			p.group = p.id
		}
		return 0
	})
}

func (t *thread) setsid() result {
	p := t.process
	p.group, p.session = p.id, p.id
	return result(p.id)
}

func (t *thread) setUmask() result {
	old := t.process.umask
	t.process.umask = t.int(0) & 0o777
	return result(old)
}

func (h *host) randomBytes(n int) []byte {
	b := make([]byte, 0, n+8)
	for key := h.key.Of("random"); len(b) < n; h.randomWords++ {
		b = binary.LittleEndian.AppendUint64(b, key.Int(h.randomWords).Uint64())
	}
	return b[:n]
}

func (t *thread) getrandom() result {
	return t.put(t.Args[0], t.host.randomBytes(int(min(t.Args[1], maxTransfer))))
}

func (t *thread) uname() result {
	var fields [6][65]byte
	for i, s := range []string{"Linux", t.host.about.Name, procfs.KernelRelease, procfs.KernelVersion, abi.Machine, "(none)"} {
		copy(fields[i][:64], s)
	}
	return store(t, t.Args[0], fields)
}

func (t *thread) sysinfo() result {
	return store(t, t.Args[0], syscall.Sysinfo_t{Uptime: t.host.now() / 1e9, Totalram: procfs.Memory, Freeram: procfs.FreeMemory, Procs: 1, Unit: 1})
}

func (t *thread) getcpu() result {
	storeOptional(t, t.Args[0], int32(0))
	return storeOptional(t, t.Args[1], int32(0))
}

func (t *thread) getAffinity() result {
	store(t, t.Args[2], uint64(1<<procfs.CPUs-1))
	return 8
}

func (t *thread) getSchedulingParameter() result { return store(t, t.Args[1], int32(0)) }

// archPrctl is trapped only because it is the first call of a static program.
func (t *thread) archPrctl() result { return native }

// describe names a thread for people.
func (t *thread) describe() string {
	return strings.TrimSpace(fmt.Sprintf("thread %d %s", t.id, t.name))
}

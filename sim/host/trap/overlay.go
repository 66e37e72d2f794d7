//go:build linux && (amd64 || arm64)

package trap

import (
	"fmt"
	"slices"
	"syscall"

	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// The table of calls and its handlers are today's Linux. This file has the calls of former engines, which stored plans need.

// overlay is a copy of the table of calls in which rows are replaced.
type overlay []call

// callsFor returns the table of calls for a plan.
func callsFor(rules *engine.Rules) []call {
	o := overlay(slices.Clone(calls))
	if rules.UnnamedGaps {
		o.leaveGapsUntrapped()
	}
	if rules.FewerCalls {
		o.removeCalls()
		o.removeOptions()
	}
	if rules.RealDescriptorRange {
		o.row("dup").handle = (*thread).dupBelowRealRange
		o.row("sendfile").handle = onDescriptor((*thread).sendfileWithoutRealOffset)
	}
	if rules.UnfilteredMemoryCalls {
		*o.row("mincore") = passed("mincore")
	}
	if rules.RealGroups {
		*o.row("getgroups") = passed("getgroups")
		*o.row("setgroups") = ignored("setgroups")
	}
	if rules.NoProcessorTime {
		o.row("clock_gettime").handle = func(t *thread) result {
			return store(t, t.Args[1], syscall.NsecToTimespec(t.reading(t.int(0))))
		}
	}
	return o
}

// row returns a spare row for a call that this architecture lacks.
func (o overlay) row(name string) *call {
	if i := slices.IndexFunc(o, func(c call) bool { return c.name == name }); i >= 0 {
		return &o[i]
	}
	return new(call)
}

func (o overlay) leaveGapsUntrapped() {
	for i := range o {
		if o[i].support == isAbsent {
			o[i].traits |= untrapped
		}
	}
	o.row("io_uring_setup").traits |= untrapped
}

func (o overlay) removeCalls() {
	for _, name := range []string{
		"utime", "mknod", "mknodat", "io_setup", "inotify_init", "inotify_init1", "memfd_create", "execveat",
		"rt_sigqueueinfo", "rt_tgsigqueueinfo",
	} {
		o.row(name).handle = refused(name, "").handle
	}
	o.row("timer_create").traits |= untrapped
	o.row("recvmmsg").traits |= untrapped
	*o.row("capget") = passed("capget")
}

// removeOptions leaves calls without some of their options. Settings succeed, and change nothing.
func (o overlay) removeOptions() {
	o.row("mmap").handle = (*thread).mapFile
	o.row("futex").handle = (*thread).futexWithoutInheritance
	o.row("prctl").handle = (*thread).prctlWithoutEffect
	o.row("getpriority").handle = func(*thread) result { return 20 }
	o.row("setpriority").handle = succeed
	o.row("setrlimit").handle = succeed
	o.row("prlimit64").handle = func(t *thread) result { return t.exchangeLimit(t.process, t.int(1), 0, t.Args[3]) }
	o.row("sendmmsg").handle = onSocket(func(t *thread, d *description, s *socketFile) result {
		return t.sendMessages(d, s, min(t.int(2), 1))
	})
}

func (t *thread) futexWithoutInheritance() result {
	switch op := t.int(1) &^ (futexPrivate | futexRealtime); op {
	case futexLockPI, futexLockPI2, futexTryLockPI, futexUnlockPI:
		return t.atPoint(fault.OnSyncPoint, "", func() result { return t.refuse(fmt.Sprint("futex operation ", op), syscall.ENOSYS) })
	}
	return t.futex()
}

func (t *thread) prctlWithoutEffect() result {
	switch t.int(0) {
	case syscall.PR_SET_PDEATHSIG, setSubreaper, syscall.PR_SET_KEEPCAPS:
		return 0
	case syscall.PR_GET_PDEATHSIG, getSubreaper:
		return t.refuse(fmt.Sprint("prctl option ", t.int(0)), syscall.EINVAL)
	}
	return t.prctl()
}

// dupBelowRealRange stops a program that counts its free descriptors by copying a standard file. PostgreSQL would take the
// numbers that are kept for real files for open ones, and find that it has none left.
func (t *thread) dupBelowRealRange() result {
	r := t.dup()
	if r >= endReal && t.int(0) <= 2 {
		t.process.close(int(r))
		return fail(syscall.EMFILE)
	}
	return r
}

// sendfileWithoutRealOffset needs an explicit offset for a real file.
func (t *thread) sendfileWithoutRealOffset(out *description) result {
	if t.Args[2] == 0 && t.process.isReal(t.int(1)) {
		return fail(syscall.EINVAL)
	}
	return t.sendfile(out)
}

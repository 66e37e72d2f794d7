package guest

import (
	"fmt"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/zoobreak/zoobreak/history"
)

// reached is a limit that a goroutine of a guest has recorded, in a list that begins with the latest.
type reached struct {
	limit   history.Limit
	process *Process
	callers callers
	earlier *reached
}

// maxReached bounds the limits of one kind that a run keeps.
const maxReached = 16

// limits is that list. It has no mutex, because locking one is a preemption point: recording must change no schedule.
type limits struct {
	latest     atomic.Pointer[reached]
	realInputs bool            // see Options
	released   []history.Limit // see ReviveKilled; the driver's
}

// recordLimit records a limit at the caller's stack, unless it has been recorded there before.
func (p *Process) recordLimit(kind history.LimitKind, cause, remedy string) {
	if p.over() {
		return
	}
	r := &reached{history.Limit{Kind: kind, At: p.b.now(), Process: p.spec.Name, Cause: cause, Remedy: remedy}, p, takeCallers(), nil}
	for {
		r.earlier = p.b.limits.latest.Load()
		n := 0
		for e := r.earlier; e != nil; e = e.earlier {
			if e.limit.Kind != kind {
				continue
			}
			if n++; n == maxReached || e.callers == r.callers && e.process == p && e.limit.Cause == cause {
				return
			}
		}
		if p.b.limits.latest.CompareAndSwap(r.earlier, r) {
			return
		}
	}
}

// refused records that a call of the program fails although a real machine would serve it. What completes "tried to".
func (p *Process) refused(what, remedy string) {
	p.recordLimit(history.RefusedCall, fmt.Sprintf("tried to %s, which zoobreak refused", what), remedy)
}

const withoutItRemedy = "configure the program to do without it; docs/reference/simulated-linux.md lists what is simulated"

// Limits returns where the programs have depended on something that is not simulated: in order, those on which one is still
// blocked first. The driver calls it once, when the run is over and before Teardown.
func (b *Bubble) Limits() (all []history.Limit) {
	var found []history.Limit
	for r := b.limits.latest.Load(); r != nil; r = r.earlier {
		l := r.limit
		l.Stack = sites(fromCaller(r.callers.frames()))
		found = append(found, l)
	}
	slices.Reverse(found)
	found = slices.Concat(b.limits.released, found, b.incidents(), b.c.limits())
	if !b.limits.realInputs {
		found = slices.DeleteFunc(found, func(l history.Limit) bool { return l.Kind == history.RealInput })
	}
	for _, blocking := range []bool{true, false} {
		for _, l := range found {
			same := func(m history.Limit) bool { return l.Same(m) && (l.Kind != history.RealInput || l.Cause == m.Cause) }
			if l.Blocking == blocking && !slices.ContainsFunc(all, same) {
				all = append(all, l)
			}
		}
	}
	return all
}

// wrappers begin the names of library functions that make a call for their caller.
var wrappers = []string{simulator + "/internal/", simulator + "/workloads/workload.", "golang.org/x/sys/"}

// fromCaller drops the innermost frames that only serve or wrap a call.
func fromCaller(frames []frame) []frame {
	i := slices.IndexFunc(frames, func(f frame) bool {
		wraps := slices.ContainsFunc(wrappers, func(prefix string) bool { return strings.HasPrefix(f.function, prefix) })
		return f.origin() == history.InTest || f.origin() == history.InLibrary && !wraps
	})
	return frames[max(i, 0):]
}

package processes

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/hotspot"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/remote"
)

// jvm reads a process of Java in any run. The zero value is ready for use.
type jvm struct {
	memory remote.Memory
	vm     *hotspot.VM // nil until a visit has found it
}

func (j *jvm) visit(t Thread, read func()) error {
	j.memory.SmallBlocks = true // each restored run replays all that was read
	return j.memory.Visit(t.Memory, func() {
		if j.vm == nil {
			j.vm = hotspot.Attach(&j.memory, string(t.Maps()))
		}
		if j.vm == nil {
			remote.Fail("its JVM is not HotSpot")
		}
		read()
	})
}

// Stack returns the frames of a thread, innermost first, or nil if they cannot be read.
func (j *jvm) Stack(t Thread) (stack []history.Site) {
	_ = j.visit(t, func() { stack = sitesOf(j.vm.Stack(t.Thread)) })
	return stack
}

// DiesOnPurpose reports whether a thread is reporting the uncaught exception of an executor's task that does nothing but throw it.
func (j *jvm) DiesOnPurpose(t Thread) (onPurpose bool) {
	_ = j.visit(t, func() {
		stack := j.vm.Stack(t.Thread)
		i := slices.IndexFunc(stack, func(f remote.Frame) bool { return f.Function == "java.lang.Thread.dispatchUncaughtException" })
		if i < 0 {
			return
		}
		e := j.vm.Throwable(j.vm.Argument(stack[i], 1))
		onPurpose = e.IsUnconditional && len(e.Stack) > 1 && e.Stack[1].Package == "java.util.concurrent"
	})
	return onPurpose
}

package points

import (
	"cmp"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/callsites/processes"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/hotspot"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/remote"
)

// Loop finds where a busy thread is, from samples of its stack.
type Loop struct {
	Thread string
	// Stack has the calls that all samples share, so it begins at the loop or in the only call of that which was seen.
	// It is empty unless the thread runs Java or Python.
	Stack   []history.Site
	Samples int

	finder *Finder
}

// NewLoop takes the name for a thread that its runtime has none for.
func NewLoop(executable string, t processes.Thread, name string) *Loop {
	l := &Loop{Thread: name, finder: New(executable, t, Scope{})}
	if vm := l.finder.vm; vm != nil {
		vm.Archive = &hotspot.Archive{} // a snapshot has these reads, so they must not depend on what other runs have read
		l.finder.try(t, func() { l.Thread = cmp.Or(vm.ThreadName(t.ID), name) })
	}
	return l
}

// Sample reads the stack once more.
func (l *Loop) Sample(t processes.Thread) {
	var stack []remote.Frame
	l.finder.try(t, func() { stack = l.finder.stack(t) })
	l.Samples++
	if l.Stack == nil {
		for _, f := range stack {
			l.Stack = append(l.Stack, f.Site)
		}
	}
	shared := 0
	for shared < min(len(stack), len(l.Stack)) && stack[len(stack)-1-shared].Function == l.Stack[len(l.Stack)-1-shared].Function {
		shared++
	}
	if shared > 0 {
		l.Stack = l.Stack[len(l.Stack)-shared:]
	}
}

package processes

import (
	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/cpython"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/remote"
)

// HasLeftPython reports whether the main thread of a CPython has left its main module, as it has when it prints an uncaught exception.
func HasLeftPython(executable string, t Thread) (left bool) {
	if !IsReadable(executable) {
		return false
	}
	var memory remote.Memory
	err := memory.Visit(t.Memory, func() {
		python := cpython.Attach(&memory, string(t.Maps()))
		stack := python.Functions(t.Thread)
		left = python.HasThreads() && (len(stack) == 0 || !frames.IsPythonTop(stack[len(stack)-1].Function))
	})
	return left && err == nil
}

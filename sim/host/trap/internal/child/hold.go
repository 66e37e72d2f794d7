//go:build linux && (amd64 || arm64)

package child

import (
	"math"
	"syscall"
)

// ID returns the real process id.
func (p *Process) ID() int { return p.pid }

// AllowDebuggers lets any process of the same user attach to the thread's process, which Yama's scope 1 otherwise allows only
// to its ancestors. Without Yama the call fails, and is not needed.
func (t *Thread) AllowDebuggers() error {
	const setPtracer, anyProcess = 0x59616d61, math.MaxUint64
	_, err := t.interject(Call{Number: syscall.SYS_PRCTL, Args: [6]uint64{setPtracer, anyProcess}})
	return err
}

// Hold stops the thread as SIGSTOP does, before it runs another instruction. A debugger would wait for ever for a thread in a
// trapped call, which only a fatal signal interrupts. If the debugger continues it, it makes its call again, and nothing answers.
// The group can only be closed afterwards.
func (t *Thread) Hold() {
	const restartCall = 513 // ERESTARTNOINTR
	syscall.Tgkill(t.Process.pid, t.tid, syscall.SIGSTOP)
	t.Process.group.signals++
	t.respond(response{value: -restartCall})
}

package guest

import (
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
)

// awaitCPU pays for one read or write while the host is slow. The caller must hold no lock that the driver needs.
func (c *Conn) awaitCPU() {
	if !c.p.spec.CPU.IsSlow() || c.p.over() || c.socket.Family() == socket.Unix {
		return
	}
	task := cpuTask{heldGoroutine{release: make(chan struct{})}}
	c.p.post(0, task)
	<-task.release
}

// cpuTask is the request of a goroutine that waits for the processor.
type cpuTask struct{ heldGoroutine }

func (t cpuTask) apply(p *Process) {
	if p.over() {
		close(t.release)
		return
	}
	p.held = append(p.held, t.heldGoroutine)
	p.spec.CPU.Submit(func() {
		p.releaseHeld(func(h heldGoroutine) bool { return h == t.heldGoroutine })
	})
}

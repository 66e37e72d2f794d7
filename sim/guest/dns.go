package guest

import (
	"time"

	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
)

// DNS holds what faults have done to the names and addresses of a world. The zero value is a healthy one, and so is nil.
// The driver changes it, and guests read it.
type DNS struct {
	// Faults is the state itself, which the world's other kinds of process share.
	Faults socket.NameFaults
}

// Move implements sim.DNS.
func (d *DNS) Move(host, address string, mattered *int) {
	stacks.Lock()
	defer stacks.Unlock()
	d.Faults.Move(host, address, mattered)
}

// Disturb implements sim.DNS.
func (d *DNS) Disturb(host string, extra time.Duration, fail bool, mattered *int) (lift func()) {
	stacks.Lock()
	defer stacks.Unlock()
	undo := d.Faults.Disturb(host, extra, fail, mattered)
	return func() {
		stacks.Lock()
		defer stacks.Unlock()
		undo()
	}
}

func (d *DNS) faults() *socket.NameFaults {
	if d == nil {
		return nil
	}
	return &d.Faults
}

// addressOf returns the current address of a host.
func (d *DNS) addressOf(host string) string {
	stacks.Lock()
	defer stacks.Unlock()
	return d.faults().AddressOf(host)
}

func (d *DNS) query(host string) (extra time.Duration, fail bool) {
	stacks.Lock()
	defer stacks.Unlock()
	return d.faults().Query(host)
}

package guest

import "runtime"

// foreign notices what guests do outside the simulation, which may go differently the next time. The
// history then has a note, once for each kind.
type foreign struct {
	calls int64  // of C code by this operating system process, before the run
	wakes uint64 // of guests from outside their bubble, before the run

	counting, notedCall, notedWake bool
}

const (
	foreignNote = "zoobreak: C code was called in this run, and may make a repeat differ"
	wakeNote    = "zoobreak: a goroutine or timer outside the simulation woke a guest through a channel; that happens in real time, so a replay may differ"
)

func (c *foreign) notice(b *Bubble) {
	if !c.counting {
		c.counting, c.wakes = true, outsideWakes()
	}
	if len(b.processes) == 0 {
		return
	}
	if !c.notedCall && runtime.NumCgoCall() != c.calls {
		c.notedCall = true
		b.processes[0].note(foreignNote)
	}
	if !c.notedWake && outsideWakes() != c.wakes {
		c.notedWake = true
		b.processes[0].note(wakeNote)
	}
}

package kernel

import "github.com/zoobreak/zoobreak/clock"

// Site says where an event takes place: on a disk, or at the end of a packet's way. It is zero for other events.
type Site struct {
	Disk     string // the host
	From, To string // hosts
	Sent     clock.Instant
	Bytes    int
}

// Locator is implemented by handlers whose events have a Site. Like Describe, Locate is called just
// before Fire and must change nothing.
type Locator interface {
	Locate(kind int32, arg uint64) Site
}

// Site returns the site of the event that is about to fire. Call it from the function given to Trace or Sample.
func (k *Kernel) Site() Site {
	p := &k.ring[k.count%ringSize]
	if l, ok := k.actors[p.actor].(Locator); ok {
		return l.Locate(p.kind, p.arg)
	}
	return Site{}
}

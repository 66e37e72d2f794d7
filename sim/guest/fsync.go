package guest

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock/kernel"
)

// syncRequest asks the kernel for an event when a sync has taken its time.
type syncRequest struct {
	took time.Duration
	done chan struct{}
}

func (r syncRequest) apply(p *Process) {
	if p.over() {
		close(r.done)
		return
	}
	s := &p.syncs
	s.begun++
	s.waiting[s.begun] = r.done
	p.b.k.At(p.b.now().Add(r.took), s.actor, 0, s.begun)
}

// syncs is the syncs of a process that are under way. For the driver.
type syncs struct {
	p       *Process
	actor   kernel.Actor
	begun   uint64
	waiting map[uint64]chan struct{}
}

// Fire implements kernel.Handler.
func (s *syncs) Fire(_ int32, id uint64) {
	if done, waits := s.waiting[id]; waits { // finishAll may have come first
		s.p.b.woken = true
		close(done)
		delete(s.waiting, id)
	}
}

// Describe implements kernel.Describer.
func (s *syncs) Describe(_ int32, id uint64) string { return fmt.Sprintf("sync %d ends", id) }

func (s *syncs) finishAll() {
	for _, id := range slices.Sorted(maps.Keys(s.waiting)) {
		s.Fire(0, id)
	}
}

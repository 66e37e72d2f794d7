package worker

import (
	"slices"

	guestchecks "github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// The watchdog takes seconds to distinguish a busy loop from a long computation. Once it has found one, later runs know its
// signature and report it at once, so that shrinking and replaying it are affordable.

// noteLoops remembers the busy loops of an outcome, which may be nil.
func (p *Pool) noteLoops(o *outcome.Outcome) {
	if o == nil {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, f := range o.Findings() {
		if f.Rule == guestchecks.BusyLoop && !slices.Contains(p.loops, f.Signature) {
			p.loops = append(p.loops, f.Signature)
		}
	}
}

func (p *Pool) knownLoops() []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Clone(p.loops)
}

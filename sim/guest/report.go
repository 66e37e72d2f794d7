package guest

import (
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

// Report records what a service of guests did, for timelines and checkers: a history.ServiceActed fact, or a
// history.NodeChanged fact with its cause. It sets the time, and panics for any other kind. It does not block, and
// the caller must not change what the fact points to afterwards.
func (p *Process) Report(f history.Fact) {
	if (f.Kind != history.ServiceActed || f.Service == nil) && (f.Kind != history.NodeChanged || f.Guest == nil) {
		panic("guest: " + p.spec.Name + " calls Report with neither a ServiceActed fact that has Service nor a NodeChanged fact that has Guest")
	}
	p.record(record.ServiceFact(f))
}

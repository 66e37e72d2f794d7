package scenarios

import (
	"fmt"

	"github.com/zoobreak/zoobreak/scenarios/faults/races"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// admitRaces refuses a fault that needs decoded requests in a world that has none.
func (b *binding) admitRaces(c fault.Clause) error {
	s := b.scenario
	switch {
	case (c.Kind == fault.QuietEnd || c.UntilTakeover) && !b.kind.guestClients:
		return fmt.Errorf("%s: that needs guests as clients, and scenario %s has none", c, s.Name)
	case races.Needed(c) && s.service().Decode == nil:
		return fmt.Errorf("%s: that needs clients of ZooKeeper, and scenario %s has none", c, s.Name)
	}
	return nil
}

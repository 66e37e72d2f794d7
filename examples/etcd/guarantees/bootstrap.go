package guarantees

import "github.com/zoobreak/zoobreak/history/outcome"

// LostConfiguration is the signature of a cluster in which no member has the entries that list the members.
const LostConfiguration = bootstrapRule + ": " + noConfiguration

const noConfiguration = "no member has the configuration"

func (x *run) checkBootstrap() {
	for _, c := range x.calls {
		if c.Name == Blank {
			x.Find(bootstrapRule, noConfiguration, outcome.Bug, []uint64{c.Call}, "at %s all members had long been running, and none had committed an entry", c.CallAt)
		}
	}
}

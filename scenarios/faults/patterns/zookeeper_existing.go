package patterns

import (
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/lostreply"
)

// oneLostReply has no slow threads beside it, so that a failure has one cause.
var oneLostReply = &Pattern{
	Name:      "one-lost-reply",
	Summary:   "An existing test loses the reply to one write of the code under test.",
	Needs:     []Need{{"`lost-replies`", func(s *System) bool { return s.LostReplies }}},
	Share:     always,
	Requested: true,
	Draw:      loseOneReply,
	Alone:     &OwnRun{},
}

// blindWrites is among how many of a test's first writes a plan chooses if no run has shown them.
const blindWrites = 8

func loseOneReply(d *Draft) {
	target := lostreply.Target{Point: lostreply.AnyWrite, Visit: 1 + int(d.Turn%blindWrites)}
	if seen := d.Seen; seen != nil {
		if seen.Failed || len(seen.Writes) == 0 { // a test that fails anyway must not blame a function
			return
		}
		target = seen.Writes[d.Turn%uint64(len(seen.Writes))]
	}
	d.Add(fault.Clause{Kind: fault.LostReply, Who: fault.Client(1), Point: target.Point, Visit: target.Visit})
}

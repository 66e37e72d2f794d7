package reports

import "github.com/zoobreak/zoobreak/clock"

// placeRace ends the story at the report of a data race. The run goes on after it, which explains nothing.
func (n *narrator) placeRace(at clock.Instant) {
	n.to = 0
	for i := range n.log.Ops {
		op := &n.log.Ops[i]
		if op.CallAt <= at {
			n.to = max(n.to, op.Call)
		}
		if op.ReturnAt <= at {
			n.to = max(n.to, op.Return)
		}
	}
	for i := range n.log.Facts {
		if f := &n.log.Facts[i]; f.At <= at {
			n.to = max(n.to, f.Seq)
		}
	}
	s := Step{At: at, Who: "the race detector", Text: "reports the second of the two accesses", Contradiction: true}
	n.race = []event{{pos: n.to, between: true, rank: proof, Step: s}}
}

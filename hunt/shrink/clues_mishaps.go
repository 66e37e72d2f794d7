package shrink

import "github.com/zoobreak/zoobreak/sim/fault/caveats"

// LikelyMishaps orders mishaps as Suspects orders faults. It leaves out those after the last evidence.
func LikelyMishaps(mishaps []caveats.Mishap, evidence []Event) (likely []caveats.Mishap) {
	var times []Fault
	for i, m := range mishaps {
		if len(evidence) == 0 || m.At <= evidence[len(evidence)-1].End {
			times = append(times, Fault{Index: i, Begin: m.At})
		}
	}
	for _, f := range Suspects(times, evidence) {
		likely = append(likely, mishaps[f.Index])
	}
	return likely
}

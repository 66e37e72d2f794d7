package witness

import "math"

// plantInitial adds the nodes that existed before the run. Their data and Stats are learned from the first answers.
func (w *replay) plantInitial() {
	for _, z := range w.evidence.InitialZnodes() {
		n := w.at(z.Path)
		w.become(n, yes)
		n.counted, n.version, n.life = true, z.Version, lifetime{until: math.MaxInt64}
	}
}

package invariants

import "github.com/zoobreak/zoobreak/history"

// QuorumOf returns the quorums of a configuration: a majority of the voters, or with weights, more than half of the
// weight in each of more than half of the groups. A group without weight does not count.
func QuorumOf(c *history.Hosts) func(has func(server int) bool) bool {
	switch {
	case c == nil:
		return majority(nil)
	case len(c.Weights) == 0:
		return majority(c.Servers)
	}
	return func(has func(int) bool) bool {
		margins := map[int]int{} // by group: the weight of those present, less that of the others
		for _, w := range c.Weights {
			switch {
			case w.Weight == 0:
			case has(w.Server):
				margins[w.Group] += w.Weight
			default:
				margins[w.Group] -= w.Weight
			}
		}
		won := 0
		for _, margin := range margins { //tidy:order-free a count
			if margin > 0 {
				won++
			}
		}
		return 2*won > len(margins)
	}
}

package races

import (
	"fmt"

	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
)

// countOrders counts the conflicting requests that came between a request and its client's previous one. In a program that
// loops, any request comes at some time before any other, so only these say which races were run.
func (g *Gate) countOrders(r *request) {
	for _, rival := range r.conn.client.rivals {
		if r.class != nil && rival.class != nil && rival.touches.conflicts(r.touches) {
			g.orders[[2]*caveats.Class{rival.class, r.class}]++
		}
	}
}

// Orders returns those of the run, or nil if no requests conflicted.
func (g *Gate) Orders() (all recorded.Orders) {
	for pair, n := range g.orders { //tidy:order-free it adds numbers
		all = add(all, pair[0].Name, pair[1].Name, n)
	}
	return all
}

func add(all recorded.Orders, first, second string, n int) recorded.Orders {
	if all == nil {
		all = recorded.Orders{}
	}
	if all[first] == nil {
		all[first] = map[string]int{}
	}
	all[first][second] += n
	return all
}

// mostClasses bounds the orders of a long hunt whose paths have no common shapes.
const mostClasses = 200

// Sum adds the orders of a run to those of a hunt, which may be nil, and returns the result.
func Sum(sum, more recorded.Orders) recorded.Orders {
	for _, first := range sorting.Keys(more) {
		for _, second := range sorting.Keys(more[first]) {
			if sum[first][second] > 0 || len(sum) < mostClasses && len(sum[first]) < mostClasses {
				sum = add(sum, first, second, more[first][second])
			}
		}
	}
	return sum
}

// Lines says how many pairs were seen in both orders, and with verbose which were not. It returns nothing without a pair.
func Lines(orders recorded.Orders, verbose bool) []string {
	var oneWay []string
	both := 0
	for _, first := range sorting.Keys(orders) {
		for _, second := range sorting.Keys(orders[first]) {
			if orders[second][first] == 0 {
				oneWay = append(oneWay, fmt.Sprintf("  %s before %s", first, second))
			} else if first <= second {
				both++
			}
		}
	}
	line := fmt.Sprintf("Races: saw %d of %d pairs of conflicting requests in both orders", both, both+len(oneWay))
	switch {
	case len(orders) == 0:
		return nil
	case len(oneWay) == 0:
		return []string{line + "."}
	case !verbose:
		return []string{line + "; -v lists the others."}
	}
	return append([]string{line + ". These came in only one:"}, oneWay...)
}

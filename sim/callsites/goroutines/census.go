package goroutines

import (
	"fmt"
	"math/bits"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
)

// Census groups the goroutines or connections that have the same stack.
type Census struct {
	At    clock.Instant
	Facts []history.Fact // one for each group, in the order of their first members

	periods []uint         // a set for each fact
	index   map[string]int // into both
}

// Add counts a member, which was created in one of the history.Periods.
func (c *Census) Add(kind history.FactKind, client int, detail history.Guest, period int) {
	if c.index == nil {
		c.index = map[string]int{}
	}
	key := fmt.Sprint(kind, client, detail.ZooKeeper, *detail.Group)
	i, known := c.index[key]
	if !known {
		i, c.index[key] = len(c.Facts), len(c.Facts)
		c.Facts = append(c.Facts, history.Fact{At: c.At, Kind: kind, Client: client, Guest: &detail})
		c.periods = append(c.periods, 0)
	}
	c.periods[i] |= 1 << period
	group := c.Facts[i].Guest.Group
	group.Count, group.Periods = group.Count+1, bits.OnesCount(c.periods[i])
}

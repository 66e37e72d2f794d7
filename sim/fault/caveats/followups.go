package caveats

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/wire"
)

// These values of fault.Clause.Request select a write by what led to it. Its class cannot: the delete with which a waiter gives
// up looks like any release, but other code handles its error.
const (
	// Reaction selects a client's first write after a notification. If that is not retried, no event asks for it again.
	Reaction = "reaction"
	// Withdrawal selects the delete of a waiter's own node.
	Withdrawal = "withdrawal"
)

// reactionTime leaves room for some reads and a short delay between a notification and the write that it causes.
const reactionTime = 500 * time.Millisecond

func isFollowUp(selector string) bool { return selector == Reaction || selector == Withdrawal }

// followUps returns those selectors that match a request which is being sent.
func (c *connection) followUps(at clock.Instant, class *Class, r *wire.Request) (selectors []string) {
	// Many loops begin by creating a node that is there already.
	if at < c.reactsUntil && class.writes && !class.refused {
		selectors, c.reactsUntil = append(selectors, Reaction), 0
	}
	if r.Op == wire.OpDelete && c.o.line.waitsWith(c.client, r.Path) {
		selectors = append(selectors, Withdrawal)
	}
	return selectors
}

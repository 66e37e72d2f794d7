package workload

import (
	"maps"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/history/opname"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// comparison reads everything at each server, in rounds, until those that answer agree or have had enough time for that.
// No failure ends it: a correct server may refuse reads, as a standby does.
type comparison struct {
	*attempt
	since   time.Duration
	round   int
	answers [][]Reply // of this round: for each server that has answered, one for each key
}

// compareReplicas follows the final read, and ends the attempt.
func (a *attempt) compareReplicas() {
	if a.Rules.FinalReadAtOneServer || len(a.hosts) < 2 || !a.HasReplicas() {
		a.succeed()
		return
	}
	c := &comparison{attempt: a, since: a.by.Now()}
	c.beginRound(0)
}

func (c *comparison) beginRound(after time.Duration) {
	c.round, c.answers, c.dueAt = c.round+1, nil, c.by.Now()+after
	c.by.Sleep(after, func() { c.readAt(c.hosts, nil) })
}

// readAt makes the next read at the first of the hosts, which has given these replies so far.
func (c *comparison) readAt(hosts []string, replies []Reply) {
	keys := []string{""}
	if c.Kind == Register {
		keys = Keys()
	}
	switch {
	case len(hosts) == 0:
		c.endRound()
	case len(replies) == len(keys):
		c.answers = append(c.answers, replies)
		c.readAt(hosts[1:], nil)
	default:
		c.dueAt = c.by.Now()
		read := Call{Name: Read, Key: keys[len(replies)], Replica: opname.Replica{Host: hosts[0], Round: c.round}}
		c.by.Call(read, func(r Reply, err error) {
			if err != nil {
				c.readAt(hosts[1:], nil)
			} else {
				c.readAt(hosts, append(replies, r))
			}
		})
	}
}

func (c *comparison) endRound() {
	differs := func(replies []Reply) bool { return !slices.EqualFunc(replies, c.answers[0], sameContent) }
	waited := c.by.Now() - c.since
	left := c.Times.leastWait() - waited
	if left <= 0 || !slices.ContainsFunc(c.answers, differs) {
		c.succeed()
		return
	}
	slices.Reverse(c.hosts) // the client stays where it is, which saves the start of a driver
	c.beginRound(min(max(c.Times.Patience/8, 3*waited), left))
}

func sameContent(a, b Reply) bool {
	members := func(r Reply) []string { return slices.Compact(sorting.Sorted(slices.Values(r.Values))) }
	return a.Value == b.Value && maps.Equal(a.Entries, b.Entries) && slices.Equal(members(a), members(b))
}

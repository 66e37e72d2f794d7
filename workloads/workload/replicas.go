package workload

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/opname"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// comparison reads everything at each server, in rounds, until all have answered and agree, or have had enough time for that.
// No failure ends it, because a server may still be catching up. Standbys need never answer.
type comparison struct {
	*attempt
	since    time.Duration
	round    int
	answers  [][]Reply // of this round: for each server that has answered, one for each key
	answered []string  // the servers that have in any round
	refusals []refusal // of this round, by the others
}

// refusal is a read at a server that has failed.
type refusal struct {
	host string
	err  error
}

func (r refusal) warning() history.Warning {
	return history.Warning{
		Kind: warnings.PropertyUntested, Subject: "replicas-agree at " + r.host,
		Message: fmt.Sprintf("%s answered no read after the faults, so replicas-agree has not checked it: %.300v", r.host, r.err),
		Remedy:  `repair that server; if servers may refuse reads, write "standbys: true" in the workload`,
	}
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
	c.round, c.answers, c.refusals, c.dueAt = c.round+1, nil, nil, c.by.Now()+after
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
		c.answers, c.answered = append(c.answers, replies), append(c.answered, hosts[0])
		c.readAt(hosts[1:], nil)
	default:
		c.dueAt = c.by.Now()
		read := Call{Name: Read, Key: keys[len(replies)], Replica: opname.Replica{Host: hosts[0], Round: c.round}}
		c.by.Call(read, func(r Reply, err error) {
			if err != nil {
				c.noteRefusal(hosts[0], err)
				c.readAt(hosts[1:], nil)
			} else {
				c.readAt(hosts, append(replies, r))
			}
		})
	}
}

func (c *comparison) noteRefusal(host string, err error) {
	if !c.Standbys && !c.Rules.SilentReplicasPass && !slices.Contains(c.answered, host) {
		c.refusals = append(c.refusals, refusal{host, err})
	}
}

func (c *comparison) endRound() {
	differs := func(replies []Reply) bool { return !slices.EqualFunc(replies, c.answers[0], sameContent) }
	waited := c.by.Now() - c.since
	left := c.Times.leastWait() - waited
	if left <= 0 || !slices.ContainsFunc(c.answers, differs) && len(c.refusals) == 0 {
		c.silent = c.refusals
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

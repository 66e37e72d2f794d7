package checkers

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
)

// Two refusals of a reconfig depend on the leader's state, which the committed transactions do not show. The leader decided
// between the client's request and the first application of the refusal, so what held all that time held then.

// reconfigPending reports whether another reconfig may have been uncommitted. One of an earlier epoch is committed before the
// leader serves.
func (c *court) reconfigPending(a *ask, refusal *history.Fact) bool {
	facts := c.evidence.Facts
	for i := range facts {
		p := &facts[i]
		if p.Kind != history.Reconfiguring || p.Zxid.Epoch() != refusal.Zxid.Epoch() || p.Zxid > refusal.Zxid {
			continue
		}
		committed := func(f history.Fact) bool {
			return f.Kind == history.Committed && f.Zxid == p.Zxid && f.Seq < a.frame.Seq
		}
		if !slices.ContainsFunc(facts[i:], committed) {
			return true
		}
	}
	return false
}

// inSync returns the leader, and the followers that served in its epoch from before the request until they applied the
// refusal. A follower whose connection ends takes a role anew, so the leader had these connected all that time.
func (c *court) inSync(a *ask, refusal *history.Fact) (servers []int) {
	epoch := refusal.Zxid.Epoch()
	follows, serves := map[int]bool{}, map[int]bool{}
	for i := range c.evidence.Facts {
		switch f := &c.evidence.Facts[i]; {
		case f.Kind == history.Role:
			follows[f.Server], serves[f.Server] = f.Role == history.Following, false
		case f.Kind == history.Synced:
			serves[f.Server] = follows[f.Server] && f.Epoch == epoch && f.Seq < a.frame.Seq
		case f.Kind == history.Established && f.Epoch == epoch, f.Kind == history.Applied && f.Zxid == refusal.Zxid && serves[f.Server]:
			servers = append(servers, f.Server)
		}
	}
	return servers
}

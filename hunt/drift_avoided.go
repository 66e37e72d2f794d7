package hunt

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers/declared"
	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/hunt/card"
)

// The remedy of some rules removes their precondition: a leader that steps down in time never loses its session while it leads.
// Such a run has tested the fix. It differs from one that has drifted in that its faults still do what they did.

// avoidances has, for each such precondition, the test whether a program has avoided it although it was in danger.
var avoidances = map[string]func(*held.Index) bool{
	declared.LeaderDeposed:            leaderStepsDown,
	declared.HolderDeposed:            holderLetsGo,
	card.Threat("holder-notified"):    holderLetsGo,
	card.Threat(programs.GrantIsLive): waiterTakesNoGrant,
}

// avoids reports whether a history shows that a program has avoided a precondition.
func avoids(log *history.Log, precondition string) bool {
	test := avoidances[precondition]
	return log != nil && test != nil && test(held.Of(log))
}

// leaderStepsDown reports whether a fault fired during a term, and the leader gave that up before the fault was over.
func leaderStepsDown(x *held.Index) bool {
	return anyInterrupted(x, func(h *held.Hold, _ held.Fault) bool { return h.Election })
}

// holderLetsGo is the same for a lock. Holders release all the time, so it also takes a sign that the fault was harsh enough.
func holderLetsGo(x *held.Index) bool {
	return anyInterrupted(x, func(h *held.Hold, f held.Fault) bool {
		return !h.Election && (h.Release != nil && h.Release.Kind == history.Lost || isDeposedBy(x, h, f))
	})
}

// anyInterrupted reports whether a test holds for some hold that its own program ended during a fault, or in reaction to its end.
func anyInterrupted(x *held.Index, is func(*held.Hold, held.Fault) bool) bool {
	for _, h := range x.Holds() {
		if h.EndAt >= x.StoppedAt() || x.Died.Between(h.Client, h.From, h.Until+1) {
			continue
		}
		for _, f := range x.Faults() {
			hitsOthers := !f.Hits(h.Client) && len(f.Hit) > 0 && slices.Min(f.Hit) > 0
			isDuring := f.On.Seq < h.Until && h.At <= f.End()
			if !hitsOthers && isDuring && h.EndAt.Sub(min(h.EndAt, f.Felt)) <= held.Reaction && is(h, f) {
				return true
			}
		}
	}
	return false
}

// isDeposedBy reports whether the session or lease of a hold ended as a result of a fault. An expiry takes up to a timeout.
func isDeposedBy(x *held.Index, h *held.Hold, f held.Fault) bool {
	if !x.ZooKeeper {
		return h.Node() != nil && h.Node().Removal == held.WithSession
	}
	return slices.ContainsFunc(x.Sessions(h.Client), func(s *held.Session) bool {
		if s.Expired == nil || s.Opened() > h.Until || s.Expired.Seq < f.On.Seq {
			return false
		}
		_, timeout := s.LastHeard()
		return s.Expired.At.Sub(min(s.Expired.At, f.Felt)) <= timeout
	})
}

// waiterTakesNoGrant reports whether a running contender lost its node with its session or lease, and declared no hold on that node.
func waiterTakesNoGrant(x *held.Index) bool {
	return slices.ContainsFunc(x.Nodes(), func(n *held.Node) bool {
		expired := n.Removal == held.WithSession && (!x.ZooKeeper || x.Session(n.Session).Expired != nil)
		if !expired || x.TimeOf(n.Deleted) >= x.StoppedAt() || x.Died.Between(n.Client, n.Created, n.Deleted) {
			return false
		}
		restsOnIt := func(h *held.Hold) bool { return h.Node() == n }
		competes := func(h *held.Hold) bool { return h.Node() != nil && h.Node().Dir() == n.Dir() }
		return !slices.ContainsFunc(x.Holds(), restsOnIt) && slices.ContainsFunc(x.Holds(), competes)
	})
}

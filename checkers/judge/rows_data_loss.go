package judge

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/sim/fault"
)

var (
	// ofTokens are broken for the rest of the run, because zxids and sequence numbers begin again.
	ofTokens = []string{"tokens-rise", "ME-effect-fenced", "lock-linearizable"}
	// ofDeclarations need no nodes. The others can mistake a node or a transaction for a lost one with the same name or zxid.
	ofDeclarations = []string{"ME-belief", "ME-effect", "barrier-holds", "item-once"}
)

// dataLoss covers the locks, barriers and queues from a loss of committed data until the clients have got over it.
func (j *judge) dataLoss(e *entry) decision {
	if !slices.Contains(j.run.NeedData, e.Checker) || e.Rule == "item-enqueued" {
		return decision{}
	}
	var loss history.FaultSpan
	for _, f := range j.FaultSpans() {
		if fault.Kind(f.On.Fault.Kind).LosesData() && f.On.At <= e.at {
			loss = f
		}
	}
	switch {
	case loss.On == nil:
		return decision{}
	case slices.Contains(ofTokens, e.Rule), e.since <= j.recoveryFrom(loss, e):
		return harmless
	case slices.Contains(ofDeclarations, e.Rule):
		return decision{}
	}
	return doubt(e, "the injected loss of ZooKeeper's data")
}

// recoveryFrom returns when each client of the old tree that was back by the time of an entry had seen the new one, and the holds
// of that time had ended. A holder whose node was lost may delete that of its successor, so holds that overlap those count too.
func (j *judge) recoveryFrom(loss history.FaultSpan, e *entry) clock.Instant {
	recovered, away := loss.On.At, map[int]bool{}
	for i := range j.Ops {
		switch op := &j.Ops[i]; {
		case !held.IsHandshake(op) || op.Client == 0:
		case op.CallAt < loss.On.At:
			away[op.Client] = true
		case away[op.Client] && op.Status == history.OK && op.ReturnAt <= e.at:
			recovered, away[op.Client] = max(recovered, op.ReturnAt.Add(held.Reaction)), false
		}
	}
	for _, h := range slices.SortedStableFunc(slices.Values(j.holdsAbout(e)), func(a, b *held.Hold) int { return cmp.Compare(a.At, b.At) }) {
		if h.At <= recovered && h.Until != held.Endless {
			recovered = max(recovered, j.TimeOf(h.Until))
		}
	}
	return recovered
}

// holdsAbout returns the holds of the lock or election that an entry cites. If it cites none, any hold may matter.
func (j *judge) holdsAbout(e *entry) []*held.Hold {
	all := j.Holds()
	i := slices.IndexFunc(all, func(h *held.Hold) bool { return slices.Contains(e.Evidence, h.Evidence) })
	if i < 0 {
		return all
	}
	return slices.DeleteFunc(slices.Clone(all), func(h *held.Hold) bool { return h.Name != all[i].Name })
}

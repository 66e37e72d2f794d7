package patterns

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
)

func TestTwentySeedsAimAtEachPair(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := testSystem(rapid.String().Draw(t, "name"), false)
		var faults []fault.Clause
		for seed := range uint64(20) {
			faults = append(faults, s.Draw(seed+1).Faults...)
		}
		drawn := func(p *Pattern, wanted func(fault.Clause) bool) {
			require.True(t, slices.ContainsFunc(faults, func(c fault.Clause) bool { return p.drew(c) && wanted(c) }), p.Name)
		}
		for _, p := range []*Pattern{lostRequests, lostReplies, expiryAfterRequests, cutAtRequests} {
			for class := 1; class <= classesPerPlan; class++ {
				drawn(p, func(c fault.Clause) bool { return c.Request == caveats.Numbered(class) })
			}
		}
		drawn(lostReplies, func(c fault.Clause) bool { return c.Request == caveats.NumberedWrite(2*classesPerPlan) && c.At > 0 })
		for _, kind := range []fault.Kind{fault.Reset, fault.Expire, fault.Cut} {
			drawn(lateHolder, func(c fault.Clause) bool { return c.Kind == kind && c.On == fault.OnHolding })
			drawn(middleWaiter, func(c fault.Clause) bool { return c.Kind == kind })
		}
		for client := 1; client <= s.Clients; client++ {
			drawn(expiryAfterRequests, func(c fault.Clause) bool { return c.Who == fault.Client(client) && c.On == fault.OnReply })
			drawn(expiriesInTurn, func(c fault.Clause) bool { return c.Who == fault.Client(client) })
		}
	})
}

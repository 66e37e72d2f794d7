package zootest

import (
	"time"

	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/scenarios/campaign"
)

// acceptStanding adds what a file accepts for all tests of the package, for who cannot, or does not want to, write it into each.
func (h *hunt) acceptStanding() {
	h.t.Helper()
	accepted, expired, err := campaign.ReadAcceptances(inPackage(campaign.Acceptances), time.Now())
	if err != nil {
		h.t.Fatalf("zootest: %v", err)
	}
	for _, a := range expired {
		h.t.Logf("%s: the acceptance of %s has expired", campaign.Acceptances, printable.Line(a.Rule))
	}
	for _, a := range accepted {
		h.accepted = append(h.accepted, acceptance{rule: a.Rule, reason: a.Reason, standing: true})
	}
}

package judge

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// UnnameKnownLoss gives a holder that knew of its lost session the signature that older plans have stored. The finding stays a
// bug, and so replaces a limitation with that signature.
func UnnameKnownLoss(checks []outcome.Check) {
	for i := range checks {
		var kept []outcome.Finding
		for _, f := range checks[i].Findings {
			f.Signature = strings.TrimSuffix(f.Signature, outcome.Finer+held.KnownLoss)
			switch same := slices.IndexFunc(kept, func(o outcome.Finding) bool { return o.Signature == f.Signature }); {
			case same < 0:
				kept = append(kept, f)
			case f.Class == outcome.Bug:
				kept[same] = f
			}
		}
		checks[i].Findings = append(checks[i].Findings[:0], kept...)
	}
}

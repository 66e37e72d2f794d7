package runchecks

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/logline"
)

// NameProbeError narrows an outage for which NameCauses has found no cause by the error of the attempt that it cites.
// It is for a probe in Go, whose runs have no RecoveryOverdue fact.
func NameProbeError(log *history.Log, checks []outcome.Check) {
	for _, c := range checks {
		for i := range c.Findings {
			f := &c.Findings[i]
			if f.Rule != recoversRule.ID || strings.Contains(f.Signature, outcome.Finer) {
				continue
			}
			cited := slices.IndexFunc(log.Ops, func(op history.Op) bool { return slices.Equal(f.Evidence, []uint64{op.Call}) })
			if cited >= 0 {
				f.Signature = finer(f.Signature, logline.Shape(log.Ops[cited].Error))
			}
		}
	}
}

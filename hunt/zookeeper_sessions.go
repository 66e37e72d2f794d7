package hunt

import (
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/internal/lab"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
)

// compareSessions says so if a plan fails only with a longer session than earlier releases granted, because its test may have passed
// with those. One run says nothing about other plans, nor about sessions if a fault no longer fires in it.
// Limits that the test has set are no news to it, and an ensemble beside other servers has always granted more.
func (f *Found) compareSessions(r *lab.Runner) {
	const former = resolved.FormerSessionLimit
	granted, k := longestGranted(f.Outcome.History), f.Plan.Knobs
	if granted <= former || k.MaxSession != 0 || k.MinSession > clock.Span(former) || f.Plan.GuestServers {
		return
	}
	plan := *f.Plan
	plan.Knobs.MaxSession = clock.Span(former)
	out := f.runInstead(r, &plan)
	sameRule := func(x outcome.Finding) bool { return x.Rule == f.Finding.Rule }
	if out == nil || out.Verdict == outcome.Unknown || slices.ContainsFunc(out.Findings(), sameRule) {
		return
	}
	if len(unfiredIn(out)) > len(unfiredIn(f.Outcome)) {
		return
	}
	note := fmt.Sprintf("The servers granted sessions of %[2]v, as a stock server does. With at most %[1]v, as in earlier releases of zoobreak, "+
		"this plan does not show the finding, but another may. Only if yours have maxSessionTimeout=%[3]d, hunt again with --max-session %[1]v, "+
		"or the test's option or knob of that name.",
		former, granted, former.Milliseconds())
	if !slices.Contains(f.Notes, note) {
		f.Notes = append([]string{note}, f.Notes...)
	}
}

func longestGranted(log *history.Log) (longest time.Duration) {
	for i := 0; log != nil && i < len(log.Ops); i++ {
		if op := &log.Ops[i]; op.Kind == history.Wire && op.Name == history.Handshake && op.Detail != nil {
			longest = max(longest, time.Duration(op.Detail.TimeoutMillis)*time.Millisecond)
		}
	}
	return longest
}

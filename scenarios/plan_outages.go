package scenarios

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// harshFaults returns those of a run at which a program may give up.
func (set *CheckerSet) harshFaults(log *history.Log) (all []judge.Fault) {
	if !set.scenario.HasGuests() || log.End == nil {
		return nil
	}
	for _, span := range log.FaultSpans() {
		if long, late := set.isHarsh(span); long || late {
			all = append(all, judge.Fault{Fault: held.FaultOf(log, span), Late: !long})
		}
	}
	return all
}

const (
	// longestUsualOutage is the longest that the first run of a seed has.
	longestUsualOutage = clock.Span(64 * time.Second)
	// longestScaledOutage is the longest that follows a session of 10 s. One that follows a longer session can outlast a library's retries.
	longestScaledOutage = clock.Span(25 * time.Second)
)

// isHarsh reports whether a fault is a long outage, or begins after the usual duration. A program may give up at those.
// A custom fault is neither, because the test asks to survive it. Nor is an outage long that the test says it must survive.
func (set *CheckerSet) isHarsh(span history.FaultSpan) (long, late bool) {
	f, p := span.On.Fault, set.plan
	i := slices.IndexFunc(p.Faults, func(c fault.Clause) bool {
		return c.Pattern != "" && f.Is(string(c.Kind)) && c.At == f.At && c.On == f.On
	})
	if i < 0 {
		return false, false
	}
	if p.Faults[i].UntilExit { // it keeps a server from its clients for minutes
		return true, false
	}
	required := clock.Span(set.scenario.Settings.LongestOutage)
	if longest, found := p.longestCut(); found && patterns.OutlastsRetries(p.Faults[i]) {
		// It keeps its role when shrinking has made it short. Its pattern adds short faults before and after it.
		harsh := longest.For > required
		return harsh && p.Faults[i].For == longest.For, harsh && f.At > longest.At
	}
	usual := longestUsualOutage
	if p.Faults[i].Scaled && !p.GuestServers {
		usual = longestScaledOutage
	}
	return f.For > max(usual, required) && deniesService(span, p.Servers), f.At > clock.Span(set.scenario.Duration)
}

// longestCut returns the outage that was drawn to outlast the retries of libraries, if the plan has one.
func (p *Plan) longestCut() (longest fault.Clause, found bool) {
	for _, c := range p.Faults {
		if patterns.OutlastsRetries(c) && (!found || c.For > longest.For) {
			longest, found = c, true
		}
	}
	return longest, found
}

// deniesService reports whether a fault leaves some client without a quorum. A client must fail over from a minority.
func deniesService(span history.FaultSpan, servers int) bool {
	kinds := []fault.Kind{fault.Cut, fault.Isolate, fault.OneWay, fault.Refuse, fault.Kill, fault.PowerLoss, fault.Pause, fault.DNSFail}
	hosts := span.On.Hosts
	return slices.Contains(kinds, fault.Kind(span.On.Fault.Kind)) && hosts != nil && (len(hosts.Clients) > 0 || 2*len(hosts.Servers) >= servers)
}

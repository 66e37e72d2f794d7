package deploy

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// needConnection are the default faults that cannot fire without one.
var needConnection = []fault.Kind{fault.Reset, fault.Expire, fault.Hold, fault.QuietEnd, fault.Stall, fault.Stop}

// ExcuseUnconnected is for a run in which none of the user's programs tried to connect, as with a file lock. The default
// faults of connections had no target there, so it counts them as not planned, and says so. The user's own list of kinds
// must fire all the same. Connected reports whether a server has dialed another host. The system may be nil.
func (s *System) ExcuseUnconnected(log *history.Log, out *outcome.Outcome, connected func(server int) bool) {
	if s == nil || s.OnlyListedKinds {
		return
	}
	clientDials := func(f history.Fact) bool { return f.Kind == history.Dialed && f.Client > 0 }
	serverDials := func(r Role) bool {
		return r.Server && !r.Dependency && !r.UnderTest && slices.ContainsFunc(s.Numbers(r), connected)
	}
	if slices.ContainsFunc(log.Facts, clientDials) || slices.ContainsFunc(s.Roles, serverDials) {
		return
	}
	for i, f := range out.Faults {
		if f.Fired == 0 && slices.Contains(needConnection, fault.Kind(f.Kind)) {
			out.Faults[i].Armed = 0
		}
	}
	reason := "no client or server of yours made a connection"
	if slices.ContainsFunc(s.Roles, func(r Role) bool { return !r.Server && r.Task == nil }) {
		reason += "; only the opt-in faults kills, pauses and clocks reach such clients"
	}
	if len(out.Faults) > 0 {
		out.Unchecked = append(out.Unchecked, outcome.Unchecked{Name: "faults of the network", Reason: reason})
	}
}

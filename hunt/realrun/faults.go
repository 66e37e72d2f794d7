package realrun

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
)

var (
	// ofNames need a simulated name server.
	ofNames = []fault.Kind{fault.Move, fault.DNSFail, fault.DNSSlow}
	// fromOutside can be done to any process.
	fromOutside = []fault.Kind{
		fault.Kill, fault.Restart, fault.PowerLoss, fault.Pause, fault.Isolate, fault.Cut, fault.OneWay, fault.Halves, fault.Bridge, fault.Ring,
		fault.Scatter, fault.SlowLink, fault.Throttle, fault.Refuse, fault.HalfOpen, fault.Reset, fault.Expire, fault.Hold, fault.QuietEnd,
		fault.Stop,
	}
	// ofReplicas are the triggers that one server of Apache's does not have.
	ofReplicas = []string{fault.OnUnsynced, fault.OnLogged, fault.OnUnapplied, fault.OnRestored, fault.OnOutdated}
)

func (x *Replay) applicablePlan(p scenarios.Plan) *scenarios.Plan {
	p.Faults, p.Lasting = x.applicable(p.Faults), x.applicable(p.Lasting)
	return &p
}

// applicable returns the faults that can be applied, and names the others.
func (x *Replay) applicable(all []fault.Clause) (kept []fault.Clause) {
	for _, c := range all {
		if need := lacks(c, x.Apache); need != "" {
			x.Say(fmt.Sprintf("left out, because it needs %s: %s", need, c))
		} else {
			kept = append(kept, c)
		}
	}
	return kept
}

// lacks returns what a fault needs and a run in real time does not have, or "".
func lacks(c fault.Clause, onApache bool) string {
	inside := !slices.Contains(fromOutside, c.Kind)
	betweenServers := c.Who.Kind == "link" && c.Who.Link.A.Kind != "client" && c.Who.Link.B.Kind != "client"
	delaysReplica := betweenServers && (c.Kind == fault.SlowLink || c.Kind == fault.Throttle)
	switch {
	case slices.Contains(ofNames, c.Kind) || c.On == fault.OnLookup:
		return "a simulated name server"
	case c.AtCrashPoint() || inside && mayHitClient(c):
		return "a simulated process"
	case onApache && (inside || delaysReplica || slices.Contains(ofReplicas, c.On)):
		return "the built-in servers"
	}
	return ""
}

func mayHitClient(c fault.Clause) bool {
	byClient := func(e fault.Event) bool { return e.Name == c.On && e.By&fault.AClient != 0 }
	return c.Who.Kind == "client" || c.Who == fault.It() && slices.ContainsFunc(fault.Events(), byClient)
}

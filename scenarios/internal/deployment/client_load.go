package deployment

import (
	"fmt"
	"net/netip"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/host/trap"
)

// onlyErrors is the kind of history.End.FailedLoad.
const onlyErrors history.SetupKind = "load-gets-only-errors"

// repeatedly is how many failures tell a load from a job that tries something once, such as creating a table that exists.
const repeatedly = 3

// load is a role of clients that are real processes, in a cluster without a ready workload.
type load struct {
	role   string
	guests []*trap.Guest
}

// failedLoad returns the value of history.End.FailedLoad.
func (d *Deployment) failedLoad() *history.SetupError {
	if !d.readsReplies() || d.claims.run.Kind != "" || len(d.plan.Idle) > 0 { // a load may need the client that shrinking has removed
		return nil
	}
	for _, l := range d.loads() {
		if l.declares() {
			continue
		}
		if shown := d.failureOf(l); shown != nil {
			return &history.SetupError{
				Kind: onlyErrors, Process: "the role " + l.role, Role: l.role, Output: shown,
				Cause: "gets only errors and declares nothing, so it has tested nothing",
				Notes: []string{
					"that is so without any fault; check its addresses, requests and credentials",
					`if the errors are what it tests, declare that, as with "zoobreak: reachable NAME"`,
				},
			}
		}
	}
	return nil
}

func (d *Deployment) loads() (all []load) {
	for _, g := range d.clients {
		role := d.roleOf(g)
		i := slices.IndexFunc(all, func(l load) bool { return l.role == role })
		if i < 0 {
			i, all = len(all), append(all, load{role: role})
		}
		all[i].guests = append(all[i].guests, g)
	}
	return all
}

func (l load) declares() bool {
	for _, g := range l.guests {
		for _, d := range g.Declared(l.role) {
			if len(d.Kinds) > 0 {
				return true
			}
		}
	}
	return false
}

// failureOf shows the last error of a load that has got nothing else. It returns nil for any other load.
func (d *Deployment) failureOf(l load) []string {
	var hosts []netip.Addr
	for _, g := range l.guests {
		hosts = append(hosts, netip.MustParseAddr(sim.ClientHost(g.Number())))
	}
	refused, certain := onlyErrorReplies(d.packets.View(d.capturedHosts()), hosts)
	switch {
	case !certain:
		return nil
	case len(refused) == 0:
		return d.failureToConnect(l)
	case len(refused) < repeatedly && isService(d.scenario.System.ContainersOf(l.role)):
		return nil
	}
	return refused[len(refused)-1].Lines()
}

// failureToConnect shows why a load never gets a connection, or returns nil. One with a volume may do its work there.
func (d *Deployment) failureToConnect(l load) (shown []string) {
	failures := 0
	for i := range d.log.Facts {
		f := &d.log.Facts[i]
		if f.Kind != history.Dialed || !slices.ContainsFunc(l.guests, func(g *trap.Guest) bool { return g.Number() == f.Client }) {
			continue
		}
		if f.Guest.Error == "" {
			return nil
		}
		failures++
		shown = []string{"connecting to " + f.Guest.Address + " failed: " + f.Guest.Error}
	}
	for _, c := range l.guests[0].ClientCommands() {
		if failures == 0 && c.Succeeded == 0 { // a name that does not resolve is never dialed
			failures, shown = c.Failed, []string{fmt.Sprintf("%.200q ends with %s, without a connection", c.Line, c.FirstExit)}
		}
	}
	if failures < repeatedly || len(d.volumesOf(l.role)) > 0 {
		return nil
	}
	return shown
}

package deployment

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/sim/host/trap"
)

// setupFailed ends the run with a set-up error of a guest, and reports whether it has. A death that a fault may have
// caused is only noted: a run without the faults must decide.
func (d *Deployment) setupFailed(e *history.SetupError, role string) bool {
	isFault := func(f history.Fact) bool {
		return f.Kind == history.FaultOn || f.Kind == factkind.ThreadDelayed && !d.plan.Rules.NarrowDelays
	}
	if e.Kind == history.DiedAtStart && slices.ContainsFunc(d.log.Facts, isFault) {
		d.diedAtStart = true
		return false
	}
	e.Role = role
	for _, s := range d.servers { // a client dies of a server that has never run
		if cause := s.StartFailure(); cause != nil && e.Kind == history.DiedAtStart {
			e, cause.Role = cause, d.roleOf(s)
			break
		}
	}
	d.fail(e)
	return true
}

func (d *Deployment) roleOf(g *trap.Guest) string { return d.roles[slices.Index(d.guests, g)] }

// neverBegan is setupFailed for a server or the probe, which are started again and so are given until the end.
func (d *Deployment) neverBegan(g *trap.Guest) bool {
	e := g.StartFailure()
	return e != nil && d.setupFailed(e, d.roleOf(g))
}

// checkServersStayUp gives each server that has exited with 0 the time to do so again, now that the faults are over, and
// reports it if it does. A probe may succeed without that server.
func (d *Deployment) checkServersStayUp() error {
	for _, g := range d.servers {
		before, longest := g.Exits()
		if before == 0 || !d.isInService(g) {
			continue
		}
		if err := d.world.Pass(d.policy().RestartDelay + longest + time.Second); err != nil {
			return err
		}
		if exits, _ := g.Exits(); exits == before && g.Alive() || exits == 1 || d.supervisor.MayBeRemoved(-g.Number()) {
			continue
		}
		if d.neverBegan(g) {
			return ErrStopped
		}
		d.log.Fact(history.Fact{Kind: history.ProcessFailed, At: d.now(), Client: g.Number(), Guest: &history.Guest{Failure: g.KeepsExiting()}})
	}
	return nil
}

// Limits marks the refused calls that every program has done without.
func (d *Deployment) Limits() []history.Limit {
	var all []history.Limit
	add := func(l history.Limit) {
		if !slices.ContainsFunc(all, l.Same) {
			all = append(all, l)
		}
	}
	for _, g := range d.guests {
		for _, l := range g.Needed() {
			add(l)
		}
	}
	all = all[:min(len(all), maxLimits)]
	for _, l := range d.reached {
		l.Tolerated = l.Kind == history.RefusedCall
		add(l)
	}
	return all
}

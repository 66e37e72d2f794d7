package runner

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/host/trap"
)

// setupFailed ends the run with a set-up error of a guest, and reports whether it has. A death that a fault may have
// caused is only noted: a run without the faults must decide.
func (r *commandRuntime) setupFailed(e *history.SetupError, role string) bool {
	if e.Kind == history.DiedAtStart && slices.ContainsFunc(r.w.Log.Facts, func(f history.Fact) bool { return f.Kind == history.FaultOn }) {
		r.diedAtStart = true
		return false
	}
	e.Role = role
	for _, s := range r.servers { // a client dies of a server that has never run
		if cause := s.StartFailure(); cause != nil && e.Kind == history.DiedAtStart {
			e, cause.Role = cause, r.roleOf(s)
			break
		}
	}
	if r.failure == nil {
		r.failure = e
		r.w.Kernel.Stop()
	}
	return true
}

func (r *commandRuntime) roleOf(g *trap.Guest) string { return r.roles[slices.Index(r.guests, g)] }

// neverBegan is setupFailed for a server or the probe, which are started again and so are given until the end.
func (r *commandRuntime) neverBegan(g *trap.Guest) bool {
	e := g.StartFailure()
	return e != nil && r.setupFailed(e, r.roleOf(g))
}

// checkServersStayUp gives each server that has exited with 0 the time to do so again, now that the faults are over, and
// reports it if it does. A probe may succeed without that server.
func (r *commandRuntime) checkServersStayUp() error {
	for _, g := range r.servers {
		before, longest := g.Exits()
		if before == 0 {
			continue
		}
		if err := r.w.pass(r.w.policy().RestartDelay + longest + time.Second); err != nil || r.w.Kernel.Stopped() {
			return err
		}
		if exits, _ := g.Exits(); exits == before && g.Alive() || exits == 1 || r.w.supervisor.MayBeRemoved(-g.Number()) {
			continue
		}
		if r.neverBegan(g) {
			return nil
		}
		r.w.Log.Fact(history.Fact{Kind: history.ProcessFailed, At: r.w.Kernel.Now(), Client: g.Number(), Guest: &history.Guest{Failure: g.KeepsExiting()}})
	}
	return nil
}

// limits marks the refused calls that every program has done without.
func (r *commandRuntime) limits() []history.Limit {
	if r.w.plan.Rules.RefusalsExplainAll {
		return r.reached
	}
	var all []history.Limit
	add := func(l history.Limit) {
		if !slices.ContainsFunc(all, l.Same) {
			all = append(all, l)
		}
	}
	for _, g := range r.guests {
		for _, l := range g.Needed() {
			add(l)
		}
	}
	all = all[:min(len(all), maxLimits)]
	for _, l := range r.reached {
		l.Tolerated = l.Kind == history.RefusedCall
		add(l)
	}
	return all
}

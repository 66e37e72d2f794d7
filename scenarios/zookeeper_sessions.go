package scenarios

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
)

// This file decides which session timeouts ZooKeeper's servers grant.

// The limits for the built-in clients, whose checkers count in ticks. Guests get up to deploy.MaxSession.
const (
	minSession   = 2 * Tick
	usualLongest = 20 * Tick
)

// sessionLimits are those that a test has set. Either may be 0.
type sessionLimits struct{ least, most clock.Span }

// LimitSessions sets the session timeouts that the servers grant, also in the saved plans of engines that have such limits.
// A limit of 0 stays as it is.
func LimitSessions(s *Scenario, least, most time.Duration) error {
	if least == 0 && most == 0 {
		return nil
	}
	if !s.servesGuests() {
		return fmt.Errorf("scenario %s has no programs that use ZooKeeper", s.Name)
	}
	limits := sessionLimits{cmp.Or(clock.Span(least), s.sessions.least), cmp.Or(clock.Span(most), s.sessions.most)}
	for _, limit := range []clock.Span{limits.least, limits.most} {
		if limit != 0 && (limit < clock.Span(minSession) || limit > MaxDuration) {
			return fmt.Errorf("a limit of %v is not %v to %v", limit, minSession, MaxDuration)
		}
	}
	if limits.most != 0 && limits.least > limits.most {
		return fmt.Errorf("the shortest session timeout, %v, is longer than the longest, %v", limits.least, limits.most)
	}
	s.sessions = limits
	s.alsoFix(limits.apply)
	return nil
}

func (l sessionLimits) apply(p *Plan) {
	if k := &p.Knobs; !p.rules().ShortSessions {
		k.MinSession, k.MaxSession = cmp.Or(l.least, k.MinSession), cmp.Or(l.most, k.MaxSession)
		if k.MaxSession != 0 && k.MinSession > k.MaxSession { // one is the plan's own, and yields
			k.MinSession, k.MaxSession = l.least, l.most
		}
	}
}

// withSessionLimits returns the plan as the test's servers run it. It may have been saved before the test set its limits.
func (s *Scenario) withSessionLimits(p *Plan) *Plan {
	if s.sessions == (sessionLimits{}) {
		return p
	}
	limited := *p
	s.sessions.apply(&limited)
	return &limited
}

// hasZooKeeper reports whether some servers are the built-in ones or Apache's.
func (s *Scenario) hasZooKeeper() bool {
	return s.service().Name == ownService.Name || s.System.Ensemble() > 0
}

// servesGuests reports whether ZooKeeper's clients are guests, and none is a built-in program.
func (s *Scenario) servesGuests() bool {
	return s.hasZooKeeper() && s.Program == nil && (s.systemKind().guestClients || s.System.Ensemble() > 0)
}

// longestSession returns the longest timeout that any server grants to guests, or 0 if the plan has the limits of earlier engines.
func (b *binding) longestSession() time.Duration {
	if !b.scenario.servesGuests() {
		return 0
	}
	return b.plan.longestSession()
}

func (p *Plan) longestSession() time.Duration {
	k := p.Knobs
	asksForMore := k.MinSession != 0 || k.MaxSession > clock.Span(usualLongest) && !p.wasDrawn()
	switch {
	case p.rules().ShortSessions && !asksForMore:
		return 0
	case k.MaxSession != 0:
		return time.Duration(k.MaxSession + clock.Span(p.Servers-1)*k.MaxSessionStep)
	}
	return max(deploy.MaxSession, time.Duration(k.MinSession))
}

// wasDrawn tells a plan that a release has drawn, and that must keep its digest, from one that was written by hand. The knob
// max_session of the latter means what it says, whatever engine the plan names.
func (p *Plan) wasDrawn() bool {
	return !p.FollowSessions || p.Root != nil || p.Knobs.ContainerCheck != 0 || slices.ContainsFunc(p.Faults, patterns.IsDrawn)
}

// maxSessions returns the longest session timeout that each server grants, or nil if the knobs set none.
func (k Knobs) maxSessions(servers int, limit time.Duration) (all []clock.Span) {
	for i := 0; i < servers && k.MaxSession != 0; i++ {
		all = append(all, min(k.MaxSession+clock.Span(i)*k.MaxSessionStep, clock.Span(cmp.Or(limit, usualLongest))))
	}
	return all
}

// grantedSession returns the timeout of the sessions of built-in clients, or 0 if that depends on the servers' settings.
func (p *Plan) grantedSession() time.Duration {
	if p.Knobs.MaxSession != 0 || p.Knobs.MinSession != 0 || p.Session > clock.Span(usualLongest) && !p.rules().ShortSessions {
		return 0
	}
	return min(max(time.Duration(p.Session), minSession), usualLongest)
}

package shrink

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
)

// A program cannot see faults, but only their effects: a power loss of a server may have done no more than lose one reply.
// These guesses try such an effect as the only fault. It need not be in the plan.

const (
	// How many effects are tried in place of many faults, before and after the sweeps of writes.
	firstMishaps, furtherMishaps = 4, 8
	// mishapsForOne is how many are tried in place of one fault.
	mishapsForOne = 2
)

// oneEffect tries such effects where the failing run had them, and at other writes.
func (g *guesser) oneEffect() bool {
	cited, breaksRule := g.lastWrite()
	if breaksRule && g.writeInDoubt(cited) || g.oneMishap(firstMishaps) || g.interruptedWork() {
		return true
	}
	return !breaksRule && g.writeInDoubt(cited) || g.oneMishap(furtherMishaps)
}

// oneMishap reports whether the plan fails with one effect of its faults. The evidence of a stall says little about its cause,
// so the sorts of effects take turns. A second call goes on with those that have not run.
func (g *guesser) oneMishap(runs int) bool {
	var expiries, replies, requests []fault.Clause
	for _, c := range g.effects(g.run.Mishaps) {
		switch {
		case c.Kind == fault.Expire:
			expiries = append(expiries, c)
		case c.On == fault.OnReplying:
			replies = append(replies, c)
		default:
			requests = append(requests, c)
		}
	}
	outages := g.outages()
	var turns []fault.Clause
	for range firstMishaps + furtherMishaps {
		for _, sort := range []*[]fault.Clause{&replies, &expiries, &outages, &replies, &expiries, &outages, &requests} {
			if len(*sort) > 0 {
				turns, *sort = append(turns, (*sort)[0]), (*sort)[1:]
			}
		}
	}
	return g.anyAlone(turns, runs)
}

// outages returns the faults that were long enough for a client to notice, the longest first. A partition that may end a session gets
// the time to exhaust the client's retries too, in which other faults may have helped.
func (g *guesser) outages() (all []fault.Clause) {
	if len(g.calm.requests) == 0 {
		return nil
	}
	for _, c := range g.clauses(g.fired...) {
		longer := c
		longer.For = max(c.For, 2*g.best.Session)
		if c.Kind == fault.Cut && patterns.IsDrawn(c) && c.For >= g.best.Session && (g.limits == nil || g.limits.passesGate(longer)) {
			c = longer
		}
		if c.For >= g.best.Session/2 && !g.calm.rulesOut(c, g.best.Duration) {
			all = append(all, c)
		}
	}
	sorting.Stable(all, func(a, b fault.Clause) int { return cmp.Compare(b.For, a.For) })
	return all
}

// preferRequest replaces a plan's only fault by one that aims at a class of requests, if it goes by a server or a count of commits.
// Those mean something else after an edit of the program.
func (g *guesser) preferRequest() {
	if len(g.best.Faults) != 1 {
		return
	}
	c := g.best.Faults[0]
	i := slices.IndexFunc(g.fired, func(f Fault) bool { return g.planned[f.Index] == c })
	if i < 0 || !patterns.IsDrawn(c) || hitsClient(c) && c.On != fault.OnCommitted {
		return
	}
	unrelated := func(m caveats.Mishap) bool {
		return m.Fault.Request == "" || m.At < g.fired[i].Begin-aftermath || m.At > g.fired[i].End+aftermath
	}
	g.anyAlone(g.effects(slices.DeleteFunc(slices.Clone(g.run.Mishaps), unrelated)), mishapsForOne)
}

// effects returns a fault for each different mishap, the likeliest first.
func (g *guesser) effects(mishaps []caveats.Mishap) (all []fault.Clause) {
	if g.best.GuestServers && !g.best.AimsAtZooKeeper { // see lostReplyOfServer
		mishaps = slices.DeleteFunc(slices.Clone(mishaps), func(m caveats.Mishap) bool { return m.Client < 0 })
	}
	for _, m := range LikelyMishaps(mishaps, g.evidence) {
		c, fires := g.calm.aim(m.Fault)
		if !fires && c.Kind == fault.Expire && m.Client > 0 {
			c, fires = fault.Clause{Kind: fault.Expire, Who: fault.Client(m.Client), At: wholeMillis(m.At)}, true
		}
		c, allowed := g.asDrawn(c)
		same := func(other fault.Clause) bool {
			other.At = c.At
			return other == c
		}
		if fires && allowed && m.At < g.best.Duration && !slices.ContainsFunc(all, same) {
			all = append(all, c)
		}
	}
	return all
}

// asDrawn gives an invented fault the pattern of a drawn one, so that the test's limits apply to it as to that. A plan with only
// scripted or opt-in faults gets none.
func (g *guesser) asDrawn(c fault.Clause) (_ fault.Clause, allowed bool) {
	like, found := g.longestOnClient(c.Kind)
	if !found {
		i := slices.IndexFunc(g.planned, patterns.IsDrawn)
		if i < 0 || g.limits != nil && g.limits.terms.Faults.Max == 0 {
			return c, false
		}
		like = g.planned[i]
	}
	c.Pattern = like.Pattern
	if !found && c.Kind == fault.Expire && g.limits.drawsExpiries() {
		c.Pattern = patterns.ExpiryAfterRequests
	}
	if g.limits != nil && c.Waits() {
		c.Before = g.limits.terms.Gate.Until
	}
	return c, g.limits == nil || g.limits.passesGate(c) && g.limits.allowsFault(c)
}

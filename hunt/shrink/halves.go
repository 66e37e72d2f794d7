package shrink

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Where each run costs as much as a seed, a wrong guess removes nothing. Halves and whole patterns remove most of a crowded plan
// in a few runs, so they come before the guesses that invent a fault.

// manyFaults are too many to try each alone.
const manyFaults = 4

// isCrowdedAndCostly reports whether those steps come first.
func (g *guesser) isCrowdedAndCostly() bool { return g.runsInFull() && len(g.fired) > manyFaults }

// reduceCrowded looks for a plan with at most two faults. If the drawn ones give none, it invents one.
func (g *guesser) reduceCrowded() {
	needed, few := g.byHalves()
	if !few && !g.cutAfterSetUp() && !g.oneEffect() {
		g.elsewhere(needed)
	}
}

// byHalves returns a fault that the failure needs, and whether the plan fails with at most two. Otherwise it leaves the fewest
// first faults with which it fails, without the patterns that it does not need. The guesses that follow still know all faults:
// an outage that the others make needless may be enough alone, once it is longer.
func (g *guesser) byHalves() (needed Fault, few bool) {
	before := g.successes
	n := g.firstFaults()
	if g.successes == before { // it needs the last that fired, and the plan still has those that did not
		g.keep(g.fired, g.best.Duration)
	}
	first, needed := g.fired[:n], g.fired[n-1]
	if n == 1 || g.only(needed) || g.plainFaultAt(needed) || g.only(first[n-2:]...) {
		return needed, true
	}
	g.dropPatterns(first, g.planned[needed.Index].Pattern)
	return needed, len(g.best.Faults) <= 2
}

// dropPatterns tries the plan with only the pattern of a fault that it needs, and otherwise without each of the others.
func (g *guesser) dropPatterns(faults []Fault, needed string) {
	patternOf := func(f Fault) string { return g.planned[f.Index].Pattern }
	without := func(unwanted func(Fault) bool) bool {
		rest := slices.DeleteFunc(slices.Clone(faults), unwanted)
		if len(rest) == len(faults) || !g.keep(rest, g.best.Duration) {
			return false
		}
		faults = rest
		return true
	}
	if without(func(f Fault) bool { return patternOf(f) != needed }) {
		return
	}
	tried := []string{needed}
	for _, f := range slices.Clone(faults) {
		if pattern := patternOf(f); !slices.Contains(tried, pattern) {
			tried = append(tried, pattern)
			without(func(f Fault) bool { return patternOf(f) == pattern })
		}
	}
}

// mostCutClients is how many clients cutAfterSetUp tries. Further ones seldom have another role.
const mostCutClients = 3

// cutAfterSetUp tries one long cut of each client, early in the load. Many short faults often only add up to an outage that ends
// a session and exhausts the retries.
func (g *guesser) cutAfterSetUp() bool {
	var cuts []fault.Clause
	for _, client := range activeClients(g.best) {
		cuts = append(cuts, fault.Clause{Kind: fault.Cut, Who: fault.Client(client), At: settledIn, For: 2 * g.best.Session, Scaled: true})
	}
	return g.anyInvented(cuts, mostCutClients)
}

// plainFaultAt tries the faults of the simple runs in place of one that the failure needs: a lost reply and an expiry at its
// request, and at its time an expiry and a cut of the first client in the evidence.
func (g *guesser) plainFaultAt(needed Fault) bool {
	var plain []fault.Clause
	at := wholeMillis(needed.Begin)
	if needed.Request != "" && g.planned[needed.Index].On != fault.OnRacing {
		for _, c := range []fault.Clause{atWrite(fault.Reset, fault.OnReplying, needed.Request), atWrite(fault.Expire, fault.OnReply, needed.Request)} {
			c.At, c.Nth = max(0, at-reactionTime), 1
			plain = append(plain, c)
		}
	}
	if i := slices.IndexFunc(g.evidence, func(e Event) bool { return e.Client > 0 }); i >= 0 {
		who, pastSession := fault.Client(g.evidence[i].Client), g.best.Session*3/2+clock.Span(time.Second)
		plain = append(plain, fault.Clause{Kind: fault.Expire, Who: who, At: at})
		plain = append(plain, fault.Clause{Kind: fault.Cut, Who: who, At: at, For: pastSession, Scaled: true})
	}
	return g.anyInvented(plain, len(plain))
}

// anyInvented is anyAlone for faults on clients of ZooKeeper that the plan need not have. It skips those that the test rules out.
func (g *guesser) anyInvented(faults []fault.Clause, runs int) bool {
	if len(g.calm.requests) == 0 { // the programs do not use ZooKeeper
		return false
	}
	var allowed []fault.Clause
	for _, c := range faults {
		if c, ok := g.asDrawn(c); ok {
			allowed = append(allowed, c)
		}
	}
	return g.anyAlone(allowed, runs)
}

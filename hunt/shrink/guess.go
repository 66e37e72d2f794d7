package shrink

import (
	"cmp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads"
)

const (
	// aftermath is how long a shortened plan goes on after the event that it is meant to keep.
	aftermath = clock.Span(500 * time.Millisecond)
	// shortestDuration leaves the clients time to start.
	shortestDuration = clock.Span(time.Second)
	// suspects is how many faults are tried alone. Bisection is cheaper than more guesses.
	suspects = 2
	// earlySuspects is how many are tried in the shortest plan, which costs a fraction of a seed.
	earlySuspects = 8
)

// guesser tries the small plans that the failing run itself suggests. Each is as short as it can be, so a wrong guess is cheap.
type guesser struct {
	*shrinker
	run      *Clues
	calm     calmRun
	planned  []fault.Clause // of the original plan
	fired    []Fault        // those that may still matter, in the order of time
	evidence []Event
	longest  clock.Span // the duration of the original plan
}

// guess shortens the plan, and then tries it with no fault, with one, with a simpler one, with one effect of its faults, and with its first few.
func (s *shrinker) guess(run *Clues, signature string) {
	if run == nil {
		return
	}
	g := &guesser{shrinker: s, run: run, planned: s.best.Faults, fired: run.Faults, evidence: run.Evidence[signature], longest: s.best.Duration}
	g.endAtViolation()
	g.endOutage()
	few := g.noFault() || g.allAtOnce() || g.lostReplyOfServer() || g.oneFault()
	if !g.runsInFull() {
		few = g.simplerFault(run) || few
	}
	switch {
	case few:
	case g.isCrowdedAndCostly():
		g.reduceCrowded()
	case !g.oneEffect():
		g.bisect()
	}
	g.preferRequest()
	g.fewerOps()
}

// bisect is for a failure that no guess has explained. It finds a fault that is needed, and guesses again from that.
func (g *guesser) bisect() {
	if len(g.fired) == 0 {
		g.keep(nil, g.best.Duration)
		return
	}
	before := g.successes
	n := g.firstFaults()
	last := g.fired[n-1]
	if n > 1 && (g.only(last) || g.elsewhere(last) || g.only(g.fired[n-2:n]...)) {
		return
	}
	if g.successes == before {
		g.keep(g.fired, g.best.Duration)
	}
	if g.runsInFull() && len(g.best.Faults) > 1 && !g.oneEarlyFault(Suspects(g.fired[:n], g.evidence)) {
		g.simplerFault(g.run)
	}
}

// tryPlain is try for a guess. Where runs are costly it also resets the settings, which seldom matter. That saves a run, and the
// control of its result.
func (g *guesser) tryPlain(change func(*scenarios.Plan)) bool {
	return g.try(func(p *scenarios.Plan) {
		change(p)
		if g.runsInFull() {
			g.resetSettings(p)
		}
	})
}

// keepPlain is keep for a guess.
func (g *guesser) keepPlain(faults []fault.Clause, end clock.Span) bool {
	return g.tryPlain(func(p *scenarios.Plan) {
		p.Faults = faults
		endBy(p, end)
	})
}

// granted returns the duration that a candidate gets if it asks for one.
func (g *guesser) granted(duration clock.Span) clock.Span {
	p := *g.best
	p.Duration = min(g.longest, max(shortestDuration, duration))
	g.limits.restore(&p)
	return p.Duration
}

// keep tries the plan with only these faults, and with an end no later than the given one.
func (g *guesser) keep(faults []Fault, end clock.Span) bool {
	return g.try(func(p *scenarios.Plan) {
		p.Faults = g.clauses(faults...)
		endBy(p, end)
	})
}

// clauses returns faults in the order of the plan, each with the name of its class of requests.
func (g *guesser) clauses(faults ...Fault) []fault.Clause {
	faults = slices.Clone(faults)
	sorting.Func(faults, func(a, b Fault) int { return cmp.Compare(a.Index, b.Index) })
	all := make([]fault.Clause, len(faults))
	for i, f := range faults {
		all[i] = g.planned[f.Index]
		all[i].Request = f.Request
	}
	return all
}

// endBy shortens the plan, and removes the faults and operations that would begin after its end.
func endBy(p *scenarios.Plan, end clock.Span) {
	end = max(shortestDuration, clock.Span(time.Duration(end).Round(time.Millisecond)))
	if end >= p.Duration {
		return
	}
	p.Duration = end
	p.Faults = slices.DeleteFunc(p.Faults, func(c fault.Clause) bool { return c.At >= end })
	p.Ops = slices.DeleteFunc(p.Ops, func(op workloads.Op) bool { return op.At >= end })
}

// endAtViolation removes all that follows the last evidence, unless that would save less than a quarter of the plan.
func (g *guesser) endAtViolation() {
	if len(g.evidence) == 0 {
		return
	}
	last := g.evidence[len(g.evidence)-1].End
	earlier := slices.DeleteFunc(slices.Clone(g.fired), func(f Fault) bool { return f.Begin > last })
	worthwhile := g.best.Duration * 3 / 4
	if last+aftermath < worthwhile && (g.granted(last+aftermath) >= worthwhile && len(g.best.Ops) == 0 || g.keep(earlier, last+aftermath)) {
		g.fired = earlier
	}
}

// endOutage tries the usual duration for a plan that a long outage has lengthened. Each later run then costs a fraction.
func (g *guesser) endOutage() {
	if !g.runsInFull() || g.limits == nil {
		return
	}
	usual := clock.Span(g.limits.terms.Duration)
	earlier := slices.DeleteFunc(slices.Clone(g.fired), func(f Fault) bool { return f.Begin >= usual })
	if g.best.Duration > 3*usual && g.keep(earlier, usual) {
		g.fired = earlier
	}
}

// endAfter returns an end that leaves time for the faults, and for the first evidence unless that follows the plan's end anyway.
func (g *guesser) endAfter(faults []Fault) (end clock.Span) {
	if len(g.evidence) > 0 && g.evidence[0].End < g.best.Duration {
		end = g.evidence[0].End
	}
	for _, f := range faults {
		end = max(end, f.End)
	}
	return end + aftermath
}

func (g *guesser) only(faults ...Fault) bool { return g.keep(faults, g.endAfter(faults)) }

// noFault reports whether the plan fails without faults. Otherwise that run shows what to aim at.
func (g *guesser) noFault() bool {
	if len(g.best.Faults) == 0 || g.keepPlain(g.clauses(), g.endAfter(nil)) {
		return true
	}
	if g.passed != nil {
		g.calm = calmRun{requests: g.requestsOf(g.passed), duration: g.passed.Duration}
		g.findLateLoad()
	}
	return false
}

// endAfterOne ends the plan a session timeout into the fault, by when most faults have had their effect.
func (g *guesser) endAfterOne(f Fault) clock.Span {
	f.End = min(f.End, f.Begin+g.best.Session)
	return g.endAfter([]Fault{f})
}

// allAtOnce tries the likeliest fault together with the cited operations and the usual settings. A run that fails waits
// long for the system to recover, so each step that this saves costs several times as much as a wrong guess.
func (g *guesser) allAtOnce() bool {
	if len(g.fired) == 0 || !slices.Contains(citedOps(g.best, g.evidence, fewOps), true) {
		return false
	}
	likeliest := Suspects(g.fired, g.evidence)[0]
	return g.try(func(p *scenarios.Plan) {
		p.Faults = g.clauses(likeliest)
		endBy(p, g.endAfterOne(likeliest))
		keepOps(p, citedOps(p, g.evidence, fewOps))
		g.resetSettings(p)
	})
}

func (g *guesser) oneFault() bool {
	likely := Suspects(g.fired, g.evidence)
	alone := func(f Fault) bool {
		faults, end := g.clauses(f), g.endAfterOne(f)
		return !g.calm.rulesOut(faults[0], g.granted(end)) && g.keepPlain(faults, end)
	}
	// A quiet end is what keeps a lost wake-up from being repaired, however far from the evidence it is.
	if slices.ContainsFunc(likely, func(f Fault) bool { return g.planned[f.Index].Kind == fault.QuietEnd && alone(f) }) {
		return true
	}
	longFirst := len(likely) > 0 && !g.fitsShortest(likely[0])
	if longFirst && alone(likely[0]) {
		return true
	}
	return !g.runsInFull() && g.oneEarlyFault(likely) || slices.ContainsFunc(likely[:min(suspects, len(likely))], alone)
}

// oneEarlyFault tries faults alone in the shortest plan. Programs that loop reach each trigger in their first turns.
func (g *guesser) oneEarlyFault(likely []Fault) bool {
	if !isCheapIfShort(g.best) {
		return false
	}
	brief := slices.DeleteFunc(slices.Clone(likely), func(f Fault) bool { return !g.fitsShortest(f) })
	return slices.ContainsFunc(brief[:min(earlySuspects, len(brief))], func(f Fault) bool {
		c := g.clauses(f)[0]
		c.At, c.Nth = 0, 1
		return g.alone(c, nil, shortestDuration)
	})
}

func (g *guesser) fitsShortest(f Fault) bool {
	return g.planned[f.Index].Waits() && f.End-f.Begin <= shortestDuration
}

// firstFaults bisects for the fewest faults, from the first on, with which the plan fails. Unlike any other subset, these
// leave the run as it was until they are over. The last of them is needed, and often enough.
func (g *guesser) firstFaults() int {
	tooFew, enough := 0, len(g.fired)
	for enough-tooFew > 1 {
		if n := (tooFew + enough) / 2; g.only(g.fired[:n]...) {
			enough = n
		} else {
			tooFew = n
		}
	}
	return enough
}

// How many of a cited client's last operations the first guess keeps, and the second.
const fewOps, moreOps = 2, 8

// fewerOps tries the plan with only the operations that lead to the evidence.
func (g *guesser) fewerOps() {
	for _, depth := range []int{fewOps, moreOps} {
		cited := citedOps(g.best, g.evidence, depth)
		if !slices.Contains(cited, true) || g.try(func(p *scenarios.Plan) { keepOps(p, cited) }) {
			return
		}
	}
}

// citedOps marks the last so many operations that each cited client began before its evidence.
func citedOps(p *scenarios.Plan, evidence []Event, depth int) []bool {
	cited := make([]bool, len(p.Ops))
	for _, e := range evidence {
		left := depth
		for i, op := range slices.Backward(p.Ops) {
			if left > 0 && op.Client == e.Client && op.At <= e.Begin {
				cited[i] = true
				left--
			}
		}
	}
	return cited
}

// keepOps removes the other operations, and makes idle each client that loses all of its own.
func keepOps(p *scenarios.Plan, keep []bool) {
	all := p.Ops
	p.Ops = []workloads.Op{}
	busy := make([]bool, p.Clients+1)
	for i, op := range all {
		if keep[i] {
			p.Ops, busy[op.Client] = append(p.Ops, op), true
		}
	}
	for _, op := range all {
		if !busy[op.Client] && !slices.Contains(p.Idle, op.Client) {
			makeIdle(p, op.Client)
		}
	}
}

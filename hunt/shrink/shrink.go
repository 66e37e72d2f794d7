package shrink

import (
	"crypto/sha256"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads"
)

// Plan makes a failing plan small: it takes away faults, operations, clients and servers, and
// shortens what is left, as long as fails says that the plan still fails in the same way.
// It runs to a fixpoint or until budget calls of fails are spent; it counts runs and not
// seconds, so that its result does not depend on the machine. It returns the smallest
// plan that failed, and the runs it took.
func Plan(p *scenarios.Plan, fails func(*scenarios.Plan) bool, budget int) (*scenarios.Plan, int) {
	var unlimited *Limits
	return unlimited.Shrink(p, fails, budget, false)
}

func (s *shrinker) toFixpoint() {
	if !s.quick {
		for s.advances(s.singly) || s.advances(s.jointly) {
		}
		return
	}
	if len(s.best.Ops) > manyOps {
		s.coarsely()
	}
	s.singly()
	for s.advances(s.faults) || s.advances(s.ops) {
	}
}

// advances reports whether a pass made the plan any smaller.
func (s *shrinker) advances(pass func()) bool {
	before := s.successes
	pass()
	return s.successes > before && s.left > 0
}

// singly changes one thing at a time.
func (s *shrinker) singly() {
	s.faults()
	s.triggers()
	s.tail()
	s.clients()
	s.crowds(fewNoises)
	s.ops()
	if !s.quick && s.crowds(manyNoises) {
		s.ops()
	}
	s.servers()
	s.successors()
	s.simplify()
	s.duration()
	if s.best.Mixed > 0 {
		s.try(func(p *scenarios.Plan) { p.Mixed = 0 })
	}
	s.knobs()
	if s.best.Policy != "" {
		s.try(func(p *scenarios.Plan) { p.Policy = "" })
	}
	if s.best.Beyond {
		s.try(func(p *scenarios.Plan) { p.Beyond = false })
	}
	s.noise()
}

// knobs resets each knob and mode that the limits allow. Spares need reconfiguration to join.
func (s *shrinker) knobs() {
	knobs, modes := s.limits.resets()
	for _, back := range knobs {
		k := s.best.Knobs
		if back(&k); k != s.best.Knobs {
			s.try(func(p *scenarios.Plan) { back(&p.Knobs) })
		}
	}
	for _, back := range modes {
		m := s.best.Modes
		back(&m)
		strandsSpares := s.best.Spares > 0 && m.Reconfig != s.best.Modes.Reconfig
		if m != s.best.Modes && !strandsSpares {
			s.try(func(p *scenarios.Plan) { back(&p.Modes) })
		}
	}
}

type shrinker struct {
	best        *scenarios.Plan
	fails       func(*scenarios.Plan) bool
	left        int
	successes   int
	passedInRow int                        // the runs since the last success
	quick       bool                       // see Limits.Shrink
	passing     map[[sha256.Size]byte]bool // the plans that did not fail, by their hash
	passed      *scenarios.Plan            // the candidate of the last try, if that ran it and it did not fail

	limits     *Limits
	lengthened bool // they have given a candidate its duration back
}

// try runs a changed copy of the best plan and keeps it if it fails as well. Neither the best plan nor one that has passed is run again.
func (s *shrinker) try(change func(*scenarios.Plan)) bool {
	s.passed = nil
	if s.left == 0 || s.hasStoppedGaining() {
		return false
	}
	c := *s.best
	c.Faults, c.Ops, c.Idle, c.Noise = slices.Clone(c.Faults), slices.Clone(c.Ops), slices.Clone(c.Idle), slices.Clone(c.Noise)
	c.Lasting = slices.Clone(c.Lasting)
	change(&c)
	if slices.ContainsFunc(c.Faults, func(c fault.Clause) bool { return c.Kind == fault.Move }) { // a correct client can follow a server only by its name
		c.Knobs.HostNames = s.best.Knobs.HostNames
	}
	if s.limits.restore(&c) {
		s.lengthened = true
	}
	if c.Validate() != nil || !s.limits.allows(&c) {
		return false
	}
	hash := sha256.Sum256(c.Compact())
	if s.passing[hash] || hash == sha256.Sum256(s.best.Compact()) {
		return false
	}
	s.left--
	if !s.fails(&c) {
		if s.passing == nil {
			s.passing = map[[sha256.Size]byte]bool{}
		}
		s.passing[hash], s.passed = true, &c
		s.passedInRow++
		return false
	}
	s.best, s.passedInRow = &c, 0
	s.successes++
	return true
}

// descend applies the furthest of n steps with which the plan still fails, and reports whether there is one. Usually
// either no step works or all do, so it tries the first and the last before it bisects.
func (s *shrinker) descend(n int, step func(p *scenarios.Plan, i int)) bool {
	works := func(i int) bool { return s.try(func(p *scenarios.Plan) { step(p, i) }) }
	if n == 0 || !works(0) {
		return false
	}
	for good, bad, i := 0, n, n-1; bad-good > 1; i = (good + bad) / 2 {
		if works(i) {
			good = i
		} else {
			bad = i
		}
	}
	return true
}

func (s *shrinker) faults() {
	s.minimise(func() int { return len(s.best.Faults) }, func(p *scenarios.Plan, from, to int) {
		p.Faults = slices.Delete(p.Faults, from, to)
	})
	s.minimise(func() int { return len(s.best.Lasting) }, func(p *scenarios.Plan, from, to int) {
		p.Lasting = slices.Delete(p.Lasting, from, to)
	})
}

func (s *shrinker) ops() {
	s.minimise(func() int { return len(s.best.Ops) }, func(p *scenarios.Plan, from, to int) {
		p.Ops = slices.Delete(p.Ops, from, to)
	})
}

// minimise is delta debugging (Zeller and Hildebrandt 2002) by complements: take away
// chunks, halving their size whenever no chunk can go.
func (s *shrinker) minimise(length func() int, remove func(p *scenarios.Plan, from, to int)) {
	for chunk := length(); chunk >= 1; chunk /= 2 {
		for from := 0; from < length(); {
			to := min(from+chunk, length())
			if !s.try(func(p *scenarios.Plan) { remove(p, from, to) }) {
				from = to
			}
		}
	}
}

// manyOps is how many operations are too many to be taken away in chunks that know nothing of time.
const manyOps = 50

// tail takes away the operations from an instant on, which it finds by halving. Up to there the run
// stays as it is, so whatever has gone wrong by then still does; any other cut moves what comes behind it.
func (s *shrinker) tail() {
	for lo, hi := clock.Span(0), s.best.Duration; len(s.best.Ops) > manyOps && hi-lo > s.best.Duration/64; {
		cut := (lo + hi) / 2
		late := func(o workloads.Op) bool { return o.At >= cut }
		if !slices.ContainsFunc(s.best.Ops, late) || s.try(func(p *scenarios.Plan) { p.Ops = slices.DeleteFunc(p.Ops, late) }) {
			hi = cut
		} else {
			lo = cut
		}
	}
}

// fewVoters is the smallest ensemble that survives a failure. What goes wrong with fewer surprises nobody.
const fewVoters = 3

// servers takes away the last ones: observers one by one, and voters by twos, so that majorities
// stay what they are. Spares stay, because operations name them, and so do guests, which have roles.
func (s *shrinker) servers() {
	if s.best.GuestServers {
		return
	}
	for s.best.Spares == 0 && s.best.Observers > 0 && s.try(func(p *scenarios.Plan) { p.Servers, p.Observers = p.Servers-1, p.Observers-1 }) {
	}
	for s.best.Spares+s.best.Observers == 0 && s.best.Servers-2 >= fewVoters && s.try(func(p *scenarios.Plan) { p.Servers -= 2 }) {
	}
}

// successors lets the next operation of a client take the place, and the time, of one
// that is taken away: often an operation matters only because something happens then.
func (s *shrinker) successors() {
	for i := 0; i < len(s.best.Ops); {
		next := slices.IndexFunc(s.best.Ops[i+1:], func(o workloads.Op) bool { return o.Client == s.best.Ops[i].Client })
		if next < 0 || !s.try(func(p *scenarios.Plan) {
			p.Ops[i+1+next].At = p.Ops[i].At
			p.Ops = slices.Delete(p.Ops, i, i+1)
		}) {
			i++
		}
	}
}

// clients makes whole clients idle.
func (s *shrinker) clients() {
	for c := s.best.Clients; c >= 1; c-- {
		if slices.Contains(s.best.Idle, c) {
			continue
		}
		s.try(func(p *scenarios.Plan) {
			p.Idle = append(p.Idle, c)
			sorting.Values(p.Idle)
			p.Ops = slices.DeleteFunc(p.Ops, func(o workloads.Op) bool { return o.Client == c })
		})
	}
}

// triggers makes faults begin at an earlier occasion: the operations before it are then
// no longer needed.
func (s *shrinker) triggers() {
	for i := range s.best.Faults {
		for nth := 1; nth < s.best.Faults[i].Nth; nth++ {
			if s.best.Faults[i].AtCrashPoint() && nth > 8 { // their counts are large, and few of them fail alike
				nth = min(2*nth, s.best.Faults[i].Nth-1)
			}
			if s.try(func(p *scenarios.Plan) { p.Faults[i].Nth = nth }) {
				break
			}
		}
	}
}

// simplify weakens each fault, and removes the options of each operation. A deadline stays: once the peer that an operation
// waits for has been removed, nothing else ends that wait, and a correct program would fail.
func (s *shrinker) simplify() {
	for i := range s.best.Faults {
		s.weaken(i)
	}
	for i := range s.best.Ops {
		if s.best.Ops[i].Cancel {
			s.try(func(p *scenarios.Plan) { p.Ops[i].Cancel = false })
		}
		if s.best.Ops[i].Finish > 0 {
			s.try(func(p *scenarios.Plan) { p.Ops[i].Finish = 0 })
		}
		if len(s.best.Ops[i].Inject) > 0 {
			s.try(func(p *scenarios.Plan) { p.Ops[i].Inject = nil })
		}
		if s.best.Ops[i].Again {
			s.try(func(p *scenarios.Plan) { p.Ops[i].Again = false })
		}
	}
}

// duration ends the run earlier, in steps of a quarter, down to a second.
func (s *shrinker) duration() {
	var shorter []clock.Span
	for d := time.Duration(s.best.Duration) * 3 / 4; d >= time.Second; d = d * 3 / 4 {
		d = d.Truncate(time.Millisecond)
		shorter = append(shorter, clock.Span(d))
	}
	s.descend(len(shorter), func(p *scenarios.Plan, i int) { p.Duration = shorter[i] })
}

// noise takes away where the plan branches: what came before then goes on. It comes last
// because it moves every latency behind the branch, so it succeeds rarely, and more often
// when little is left.
func (s *shrinker) noise() {
	s.minimise(func() int { return len(s.best.Noise) - 1 }, func(p *scenarios.Plan, from, to int) {
		p.Noise = slices.Delete(p.Noise, from+1, to+1)
	})
}

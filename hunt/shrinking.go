package hunt

import (
	"slices"
	"sync"
	"sync/atomic"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/internal/effort"
	"github.com/zoobreak/zoobreak/hunt/shrink"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// shrinking is one search for a smaller plan that shows a finding.
type shrinking struct {
	Triager
	found       *Found
	signature   string
	originalRun func() *outcome.Outcome        // see runOriginal
	ahead       *lookahead                     // nil if candidates run one at a time
	best        *outcome.Outcome               // of the last candidate that showed the finding
	smallest    atomic.Pointer[scenarios.Plan] // that candidate, or the original
	err         error                          // the first of the runner; it ends the search
	passed      map[string]bool                // the compact plans without faults that do not show the finding; later passes ask for them again

	sure      failing // the smallest plan that has failed with the full waits
	hasty     bool    // see hastily
	work      uint64  // of the candidates so far
	withLines *Found  // see locateIfDue

	keep      shrink.Premises
	liveness  bool // the finding is that something never happens
	ofClients bool // only clients are real processes
	leastRuns int  // are made however costly they are, once a premise has required a second search
}

// shrink sets f.Plan to the smallest plan that it finds from f.Original, and returns the search.
func (t Triager) shrink(f *Found, signature string) *shrinking {
	s := &shrinking{Triager: t, found: f, signature: signature, passed: map[string]bool{}, sure: failing{plan: f.Original}}
	s.smallest.Store(f.Original)
	s.originalRun = sync.OnceValue(s.runOriginal)
	s.keep, s.liveness = s.knownPremises()
	s.ofClients = f.of.Processes && !f.Original.GuestServers && !t.onApache
	fails := func(c *scenarios.Plan) bool { return s.affordable() && s.fails(c) }
	f.shrunkTo(f.Original)
	start := f.Original
	if s.clues == nil { // otherwise the guesses name them
		start = s.nameRequests(fails)
	}
	start = s.nameDelays(start)
	f.Plan = s.hastily(func() *scenarios.Plan { return s.reduce(start, fails) })
	if s.err != nil {
		f.Notes = append(f.Notes, stoppedNote)
	} else if len(f.Plan.Faults) > fewFaults && f.Runs > 0 && t.budget != nil && !s.affordable() {
		f.Notes = append(f.Notes, "Shrinking has spent its budget, and fewer faults may be enough. To search longer, give the plan to zoobreak shrink, or set ZOOBREAK_SHRINK to a number of runs.")
	}
	f.shrunkTo(f.Plan)
	return s
}

// reduce searches from a plan, and makes the result one that a fixed program passes and that survives an edit.
func (s *shrinking) reduce(start *scenarios.Plan, fails func(*scenarios.Plan) bool) *scenarios.Plan {
	search := func() *scenarios.Plan { return s.searchAhead(start, fails) }
	p := s.keepPremises(s.dropUnfired(search(), s.fails), fails, search)
	if s.err != nil || s.isSmallEnough(p) {
		return p
	}
	return s.anchor(p, fails)
}

// searchAhead is search with the runs that are left. If they are expensive, idle workers run the next candidates early.
func (s *shrinking) searchAhead(start *scenarios.Plan, fails func(*scenarios.Plan) bool) *scenarios.Plan {
	runs := s.Runs - s.found.Runs
	if !s.Quick {
		return s.search(start, fails, runs)
	}
	s.ahead = &lookahead{width: min(s.runner.Size(), maxAhead), budget: runs, begin: s.begin}
	s.ahead.search = func(fails func(*scenarios.Plan) bool, runs int) { s.search(start, fails, runs) }
	p := s.search(start, fails, runs)
	s.ahead.running.Wait()
	s.ahead = nil
	return p
}

// search tries the guesses, and then shrinks the best of them as thoroughly as the triager can afford.
func (s *shrinking) search(p *scenarios.Plan, fails func(*scenarios.Plan) bool, runs int) *scenarios.Plan {
	if s.isSmallEnough(p) {
		if control := trial.WithoutFaults(p); runs > 0 && fails(control) {
			return control
		}
		return p
	}
	searches := shrink.LimitsOf(s.found.Scenario, s.found.Original, s.keep)
	if s.Quick && s.budget != nil {
		searches = searches.Impatient()
	}
	p, guesses := searches.Guess(p, s.cluesWithRequests(), s.signature, fails, runs)
	if s.budget == nil {
		p, _ = searches.Shrink(p, fails, runs-guesses, s.Quick)
	} else {
		p, _ = searches.ShrinkBriefly(p, fails, runs-guesses)
	}
	return p
}

// isSmallEnough reports whether a plan is that of a costly simple run. The only question left is whether it needs its fault.
func (s *shrinking) isSmallEnough(p *scenarios.Plan) bool {
	isSimple := len(p.Faults) == 1 && len(p.Lasting)+len(p.Ops) == 0 && p.Faults[0].Pattern == patterns.Simple
	return isSimple && s.Quick && s.budget != nil
}

// cluesWithRequests lets the guesses learn from their own runs. That holds up the candidates that run ahead, so it is only for
// programs that use ZooKeeper.
func (s *shrinking) cluesWithRequests() *shrink.Clues {
	if s.clues == nil || len(s.clues.Writes)+len(s.clues.Reads)+len(s.clues.Mishaps) == 0 {
		return s.clues
	}
	run := *s.clues
	run.Requests = s.timetableOf
	return &run
}

// affordable reports whether the limits allow another candidate. Once it is false, it stays so for the rest of a search.
func (s *shrinking) affordable() bool {
	runs := s.found.Runs
	p := s.smallest.Load()
	isOwed := runs < s.leastRuns || runs < fewestShrinkRuns && (len(p.Faults) > 1 || len(p.Ops) > 0 || s.best == nil)
	return runs < s.Runs && (isOwed || s.budget.Allows(effort.Shrinking) || s.hasTriesLeft())
}

// hasTriesLeft gives some findings a number of tries, until their plan has few faults, because a budget of work would end after
// too few. A run that shows a failure of liveness waits out the whole time for recovery. Real clients, and Go services with
// properties, cost about the same in each run. So the guesses alone would spend the work of 20 seeds, and no fault would be removed.
func (s *shrinking) hasTriesLeft() bool {
	p, tries, few := s.smallest.Load(), livenessTries, 1
	isUnreadable := s.ofClients && len(p.Faults) > readableFaults // the guesses can use up half of the tries
	if s.Quick && !isUnreadable {
		tries /= 2
	}
	if p.GuestServers {
		few = fewFaults
	}
	isService := (s.keep.Conditions || s.keep.Invariant) && !s.Quick
	isCluttered := !s.Quick && len(p.Faults) > fewFaults // nobody can review that plan, and its runs are cheap
	return (s.liveness || s.ofClients || isService || isCluttered) && s.earlierTries+s.found.Runs < tries && len(p.Faults) > few
}

// fails runs a candidate, and reports whether it shows the finding.
func (s *shrinking) fails(c *scenarios.Plan) (shown bool) {
	f := s.found
	if s.ahead != nil {
		defer func() { s.ahead.answers = append(s.ahead.answers, shown) }()
	}
	if s.err != nil || s.isControl(c) && s.passed[string(c.Compact())] {
		return false
	}
	s.locateIfDue()
	if s.ahead != nil {
		s.ahead.beginFrom(c)
	}
	out, err := s.run(c)
	s.err = err
	if err != nil {
		return false
	}
	f.Runs++
	s.work += effort.Of(out)
	finding, shown := out.Find(s.signature)
	shown = shown && (finding.Signature == s.signature || finding.Signature == s.finestSignature()) && !s.lacksPeer(c, finding)
	shown = shown && !s.gainsCause(finding) && showsAll(out, s.keeps) && !s.losesWrites(out) && !s.movesAssertion(finding)
	shown = shown && !s.changesBlame(s.trialOf(c), out) && !s.slides(out, finding)
	if shown {
		s.accept(c, out)
	} else if s.isControl(c) && out.Events > 0 {
		s.passed[string(c.Compact())] = true
	}
	if shown && reports.Size(c.Size()) != f.Shrinking[len(f.Shrinking)-1].Size {
		f.shrunkTo(c)
	}
	if s.Progress != nil {
		s.Progress(reports.ShrinkStep{Runs: f.Runs, Size: f.Shrinking[len(f.Shrinking)-1].Size})
	}
	return shown
}

// accept makes a candidate the best plan.
func (s *shrinking) accept(c *scenarios.Plan, out *outcome.Outcome) {
	if s.trialOf(c).Mode != trial.Hasty {
		s.sure = failing{c, out}
	}
	s.best = out
	s.smallest.Store(c)
}

// gainsCause reports whether a finding that stood alone follows from another in a candidate, which then shows a different bug.
func (s *shrinking) gainsCause(finding outcome.Finding) bool {
	first, known := s.seenFinding()
	return known && first.Follows.Rule == "" && finding.Follows.Rule != ""
}

// seenFinding returns the finding as the hunt's run of the original plan showed it, if there was such a run.
func (s *shrinking) seenFinding() (outcome.Finding, bool) {
	if s.seen == nil {
		return outcome.Finding{}, false
	}
	return s.seen.Find(s.signature)
}

// finestSignature returns the signature under which the original plan shows a family of findings, or "". Shrinking keeps to
// that one, because another of the family has another cause, which the user may have accepted.
func (s *shrinking) finestSignature() string {
	finding, _ := s.originalRun().Find(s.signature)
	return finding.Signature
}

// anchor replaces the instants of the plan's faults by triggers, with the runs that are left.
func (s *shrinking) anchor(p *scenarios.Plan, fails func(*scenarios.Plan) bool) *scenarios.Plan {
	f := s.found
	if s.Runs-f.Runs < 2 || !s.affordable() || !slices.ContainsFunc(p.Faults, func(c fault.Clause) bool { return !c.Waits() }) {
		return p
	}
	out := s.best
	if out == nil || out.History == nil {
		f.Runs++
		inspect := f.of.Trial(trial.Inspect, p, trial.History)
		inspect.Mode = s.mode()
		out, s.err = s.runner.Outcome(inspect)
	}
	if s.err != nil || out.History == nil { // a worker that crashes leaves none
		return p
	}
	return shrink.Anchor(p, out.History, fails, s.Runs-f.Runs)
}

// shrunkTo records the progress of shrinking.
func (f *Found) shrunkTo(p *scenarios.Plan) {
	f.Shrinking = append(f.Shrinking, reports.ShrinkStep{Runs: f.Runs, Size: reports.Size(p.Size())})
}

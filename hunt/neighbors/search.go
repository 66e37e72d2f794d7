package neighbors

import "slices"

// Effort limits the neighbors that Search runs.
type Effort struct {
	Measured   int // of the measured family; a rate that calls for more shows little
	Unmeasured int // of all families, if no rate is known
	// Work limits the runs that can find the failure again, but cannot show that it is gone.
	Work uint64
}

// The efforts. Somebody waits for a replay, and a Go test hunts after its saved plans, so both spend less than a folder of plans.
var (
	OfCommand   = Effort{Measured: 300, Unmeasured: 300, Work: 400_000}
	OfReplay    = Effort{Measured: 300, Unmeasured: 300, Work: 100_000}
	OfTest      = Effort{Measured: 300, Unmeasured: 100, Work: 200_000}
	OfShortTest = Effort{Measured: 20, Unmeasured: 20, Work: 200_000}
)

const (
	// fewestRuns are made however costly they are.
	fewestRuns = 8
	// neededCost limits the runs that a rate calls for.
	neededCost = 20_000_000
)

// Search runs neighbors until one fails, which is then the last that the runner has got.
func (n *Set) Search(runner Runner, effort Effort) (*Evidence, error) {
	s := &search{trials: trials{set: n, runner: runner}, next: map[Family]int{}}
	if n.stored.Measured() && slices.Contains(n.families(), n.stored.Family) {
		s.evidence.Family, s.evidence.Before = n.stored.Family, n.stored.Rate
	}
	var stages []stage
	if needed := s.evidence.Before.needed(); needed <= effort.Measured {
		stages = n.stagesForRate(s.evidence.Family, needed, effort)
	} else {
		stages = n.stagesWithoutRate(s.evidence.Family, s.evidence.Before, effort)
		if runner.Weak != nil {
			runner.Weak(s.evidence.weakness())
		}
	}
	for _, stage := range stages {
		s.progress.Most += stage.most
	}
	for _, stage := range stages {
		if err := s.runStage(stage); err != nil {
			return nil, err
		}
	}
	s.evidence.Weak = !s.evidence.Recurs() && s.evidence.weakness() != ""
	return &s.evidence, nil
}

// stage is a part of a search, in which families take turns.
type stage struct {
	limit
	turns []Family
}

// turns returns the families in the order in which they take turns. The likeliest to survive an edit has two.
func (n *Set) turns() []Family {
	all := n.families()
	return append(all, all[0])
}

// stagesForRate begins with the measured family. The others get a share too, because an edit can take any rate to zero.
func (n *Set) stagesForRate(measured Family, needed int, effort Effort) []stage {
	others := slices.DeleteFunc(n.turns(), func(f Family) bool { return f == measured })
	share := effort.Unmeasured / 3
	if measured == Repeated || len(n.plan.Faults) == 0 { // no fault depends on an instant that an edit could move
		share = len(others)
	}
	return []stage{
		{limit{fewestRuns, max(needed, fewestRuns), neededCost}, []Family{measured}},
		{limit{len(others), share, effort.Work}, others},
	}
}

// stagesWithoutRate is for a rate that is unknown, or too low for the effort. It repeats the neighbors among which some have
// failed, and then samples all families briefly.
func (n *Set) stagesWithoutRate(measured Family, before Rate, effort Effort) (all []stage) {
	if before.Failed > 0 {
		all = append(all, stage{limit{fewestRuns, min(before.Runs, effort.Measured), neededCost}, []Family{measured}})
	}
	return append(all, stage{limit{fewestRuns, effort.Unmeasured, effort.Work}, n.turns()})
}

type search struct {
	trials
	next     map[Family]int // the number of each family's next neighbor
	evidence Evidence
}

func (s *search) runStage(stage stage) error {
	before := s.cost
	for i := 0; len(stage.turns) > 0 && !s.evidence.Recurs() && stage.allows(i, s.cost-before); i++ {
		f := stage.turns[i%len(stage.turns)]
		trial, err := s.run(f, s.next[f])
		if err != nil {
			return err
		}
		s.next[f]++
		s.evidence.add(f, trial.Result)
	}
	return nil
}

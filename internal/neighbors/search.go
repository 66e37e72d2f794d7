package neighbors

import "slices"

// Effort limits the neighbors that Search runs.
type Effort struct {
	Measured   int // of the measured family, however low its rate is
	Unmeasured int // of all families, if no rate is known
}

// The efforts. A Go test hunts after its saved plans, so it spends less on one that it knows nothing about.
var (
	OfCommand   = Effort{Measured: 300, Unmeasured: 300}
	OfTest      = Effort{Measured: 300, Unmeasured: 100}
	OfShortTest = Effort{Measured: 20, Unmeasured: 20}
)

const (
	// fewestRuns are made however costly they are.
	fewestRuns = 8
	// neededCost limits the runs that a rate calls for, and extraCost each further part of a search.
	neededCost, extraCost = 20_000_000, 3_000_000
)

// Search runs neighbors until one fails, which is then the last that the runner has got.
func (n *Set) Search(runner Runner, effort Effort) (*Evidence, error) {
	s := &search{trials: trials{set: n, runner: runner}, next: map[Family]int{}}
	if n.stored.Measured() && slices.Contains(n.families(), n.stored.Family) {
		s.evidence.Family, s.evidence.Before = n.stored.Family, n.stored.Rate
	}
	stages := n.stages(s.evidence.Family, s.evidence.Before, effort)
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
	budget
	turns []Family
}

// stages begins with the measured family. The others get a share too, because an edit can take any rate to zero.
func (n *Set) stages(measured Family, before Rate, effort Effort) []stage {
	all := n.families()
	all = append(all, all[0]) // the likeliest to survive an edit has two turns
	if before.Failed == 0 {
		return []stage{{budget{fewestRuns, effort.Unmeasured, extraCost}, all}}
	}
	needed := min(max(before.needed(), fewestRuns), effort.Measured)
	share := effort.Unmeasured / 3
	if measured == Repeated || len(n.plan.Faults) == 0 { // no fault depends on an instant that an edit could move
		share = effort.Unmeasured / 10
	}
	others := slices.DeleteFunc(all, func(f Family) bool { return f == measured })
	return []stage{
		{budget{fewestRuns, needed, neededCost}, []Family{measured}},
		{budget{0, max(0, min(before.Runs, effort.Measured)-needed), extraCost}, []Family{measured}}, // as many as before
		{budget{len(others), share, extraCost}, others},
	}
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
		result, err := s.run(f, counting, s.next[f])
		if err != nil {
			return err
		}
		s.next[f]++
		s.evidence.add(f, result)
	}
	return nil
}

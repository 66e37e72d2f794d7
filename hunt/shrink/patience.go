package shrink

// Each pass is finite, but together they can make dozens of runs that all pass. Where those are costly, a search ends once it has
// stopped gaining. The more faults a plan has, the more there is to gain, and the more tries it takes to find one that can go.

// The runs in a row that may pass: so many, and one more for each fault and operation, up to the most.
const leastPatience, mostPatience = 8, 20

// Impatient returns limits under which Guess and ShrinkBriefly each end when they stop gaining.
func (l Limits) Impatient() *Limits {
	l.impatient = true
	return &l
}

// hasStoppedGaining stays true once it is, because only a run can change it.
func (s *shrinker) hasStoppedGaining() bool {
	parts := len(s.best.Faults) + len(s.best.Lasting) + len(s.best.Ops)
	return s.limits != nil && s.limits.impatient && s.passedInRow >= min(leastPatience+parts, mostPatience)
}

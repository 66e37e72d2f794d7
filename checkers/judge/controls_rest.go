package judge

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// restlessFactor is how many times as often as all programs write without faults one write must be repeated to be a finding.
const restlessFactor = 10

func (r *review) repeatsAWrite() bool {
	return r.IsWhole && r.Open.Repeats >= programs.LeastRepeats && len(r.out.Findings()) == 0
}

// neverRests asks whether a program that was busy at the end of a run is also without faults, and whether it still is much later,
// when any backlog is gone. The first question has one answer for all plans of a scenario, so a busy program costs one run.
func (r *review) neverRests() {
	q := Question{Change: FirstStart, Repeats: programs.LeastRepeats}
	for _, q.Change = range []Change{FirstStart, CalmAsLong} {
		calm, answered := r.ask(q)
		if !answered || r.Open.Repeats < restlessFactor*calm.Open.PeakWrites {
			return
		}
		if q.Change == CalmAsLong && !calm.reachedEnd() {
			r.leaveUndecided(noEntry)
			return
		}
		q.Repeats = max(q.Repeats, restlessFactor*calm.Open.PeakWrites)
	}
	q.Change = AwaitRest
	switch later, answered := r.ask(q); {
	case !answered:
	case slices.ContainsFunc(later.Outcome.Findings(), func(f outcome.Finding) bool { return f.Rule == programs.Rests }):
		r.replaceBy(later)
	case !later.reachedEnd():
		r.leaveUndecided(noEntry)
	}
}

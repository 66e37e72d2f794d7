package hunt

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/hunt/internal/effort"
	"github.com/zoobreak/zoobreak/hunt/internal/lab"
)

// Only a replay names the lines of a finding, and a hunt can be ended at any moment. So a finding gets such a replay before any
// shrinking that takes long. That replay costs as much as ten candidates, and a search that is over sooner goes without it.
// It is charged to no budget, and changes no result of a search that is not stopped.

// workBeforeLines is the most that shrinking may take before the finding has its lines. It is about five seconds.
const workBeforeLines = 400_000

const stoppedNote = "Shrinking was stopped early; zoobreak shrink continues it."

// locateIfDue is called before each candidate, which it expects to cost as much as the hunt's run.
func (s *shrinking) locateIfDue() {
	hasLines := s.found.of.InProcess || lab.IsReadable(s.seen)
	if s.located == nil || s.first == nil || !hasLines || s.work+effort.Of(s.first) <= workBeforeLines {
		return
	}
	announce := s.located
	s.located = nil // a finding gets one attempt

	t := s.Triager
	t.runner, t.budget, t.Replays = t.runner.Paying(nil), nil, 1
	f := *s.found
	f.Plan, f.Of = s.sure.plan, 1
	f.Shrinking, f.Notes = slices.Clone(f.Shrinking), append(slices.Clone(f.Notes), stoppedNote)
	f.shrunkTo(f.Plan)
	if err := t.confirm(&f, s.signature, cmp.Or(s.sure.run, t.seen)); err != nil || f.Reproduced == 0 {
		return // the next candidate meets the same error
	}
	f.findCallSites(t.runner)
	s.withLines = &f
	announce(f)
}

package lab

import (
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/trial"
)

// IsReadable reports whether a run, which may be nil, had real processes whose stacks a replay can read.
func IsReadable(o *outcome.Outcome) bool {
	return o != nil && o.History != nil && o.History.Annotations != nil && o.History.Annotations.Readable
}

// auditReading audits a failing run by the replay that its report needs for its lines, which saves a start-up. That counts
// only if it is the same run, so reading the processes cannot change a verdict.
func (r *Runner) auditReading(t trial.Trial, restored *outcome.Outcome) (_ trial.Result, isSame bool) {
	if restored.Verdict != outcome.Fail || !IsReadable(restored) || stoppedShort(restored) {
		return trial.Result{}, false
	}
	t.Keep |= trial.ProcessSites
	r.countAudits(1)
	defer r.countAudits(-1)
	read, err := r.Run(t.For(trial.Audit))
	if err != nil || read.Outcome.Digest != restored.Digest || !Agree(restored, read.Outcome) {
		return trial.Result{}, false // the ordinary audit meets the same error
	}
	r.passed(t.Of.Key(), signatures(restored))
	return read, true
}

package collections

import (
	"fmt"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/opname"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// jobRules have the ids and signatures of a queue's rules, which stored plans name.
var jobRules = valueRules{
	rule(queueRules.lost.ID, "Every job whose submission was accepted gets done."),
	rule(queueRules.unexpected.ID, "Workers do only jobs that may have been submitted."),
}

// Jobs checks that workers do every accepted job at least once, and no other. The final read lists the jobs that are done.
func Jobs() checkers.Checker {
	return jobRules.checker(func(e *checkers.Evidence, r *checkers.Result, all writes) {
		var done []string
		for _, op := range succeeded(e, opname.Done) {
			done = append(done, decode[string](r, op.Args))
			all.checkSubmitted(r, op, done[len(done)-1])
		}
		if final := deciding(e, opname.FinalRead); final != nil {
			all.checkKept(r, final, done, 0)
		}
	})
}

// checkSubmitted is checkWritten for a worker's declaration.
func (all writes) checkSubmitted(r *checkers.Result, done *history.Op, job string) {
	did := fmt.Sprintf("%s did the job %q at %s", r.HostName(done.Client), history.Abridge([]byte(job)), done.ReturnAt)
	switch w := all.byValue[job]; {
	case w == nil || w.Call > done.Return:
		r.Find(all.rules.unexpected.ID, neverWritten, outcome.Bug, []uint64{done.Call}, "%s, which no client had submitted", did)
		r.Headline("a job is done that was never submitted")
	case w.Status == history.Fail:
		r.Find(all.rules.unexpected.ID, writeFailed, outcome.Bug, []uint64{w.Call, done.Call}, "%s, though its submission had failed for certain", did)
		r.Headline("a refused job is done")
	}
}

package reports

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/history/opname"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// LostWrites is the topic of the checkers of a ready workload.
const LostWrites = "lost writes"

// jobWords has what the jobs workload says in place of each text about writes.
var jobWords = map[string]string{
	valuesKept:      "every accepted job is done, and none that was not submitted",
	writesAcked:     "the workload had jobs accepted",
	lostWrite:       "a job that is never done",
	lossesUnchecked: "whether jobs are lost: this test cannot show that",
	LostWrites:      "lost jobs",
}

func declaresJobs(declared outcome.Declared) bool {
	return slices.ContainsFunc(declared, func(d outcome.RoleDeclared) bool { return d.Kinds[opname.Done] > 0 })
}

// Worded returns a claim or a topic in the terms of the scope's workload. A nil Scope changes nothing.
func (s *Scope) Worded(text string) string {
	if s == nil || !s.ofJobs {
		return text
	}
	return cmp.Or(jobWords[text], text)
}

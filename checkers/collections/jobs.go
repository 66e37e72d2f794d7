package collections

import (
	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history/opname"
)

// Jobs checks that workers do every accepted job at least once, and no other. The final read lists the jobs that are done.
func Jobs() checkers.Checker {
	return queueRules.checker(func(e *checkers.Evidence, r *checkers.Result, all writes) {
		var done []string
		for _, op := range succeeded(e, opname.Done) {
			done = append(done, decode[string](r, op.Args))
			all.checkWritten(r, op, done[len(done)-1])
		}
		if final := deciding(e, opname.FinalRead); final != nil {
			all.checkKept(r, final, done, 0)
		}
	})
}

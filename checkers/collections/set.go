package collections

import (
	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history/opname"
)

// Set checks that the final read has every acknowledged value, and only values that were written.
func Set() checkers.Checker {
	return setRules.checker(func(e *checkers.Evidence, r *checkers.Result, all writes) {
		if final := deciding(e, opname.FinalRead); final != nil {
			found := setValues(r, final)
			all.checkKept(r, final, found, 0)
			all.checkWritten(r, final, found...)
		}
	})
}

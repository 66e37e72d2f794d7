package workload

import (
	"slices"
	"strconv"

	"github.com/zoobreak/zoobreak/checkers/transactions"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/opname"
)

// lossesOfTransactions counts each append as a write. A transaction that reads its own append has read nothing back: it
// would also if its driver never committed.
func lossesOfTransactions(ops []history.Op) (l Losses) {
	keyOf, kept := map[string]int{}, map[string]bool{}
	finalRead := map[int]uint64{} // by key: when the last one began
	for i := range ops {
		op := &ops[i]
		var steps []transactions.Step
		var reply Reply
		if op.Status != history.OK || !opname.Is(op, opname.Txn, opname.FinalTxn) || op.Args.Decode(&steps) != nil || op.Result.Decode(&reply.Lists) != nil {
			continue
		}
		var own []string
		for _, step := range steps {
			if step.Op == transactions.Append {
				value := strconv.Itoa(step.Value)
				l.Acknowledged, own = append(l.Acknowledged, Written{op, value}), append(own, value)
				keyOf[value] = step.Key
			} else if op.Name == opname.FinalTxn {
				finalRead[step.Key] = op.Call
			}
		}
		for _, value := range reply.listed() {
			l.ReadBack = l.ReadBack || !slices.Contains(own, value)
			kept[value] = kept[value] || op.Name == opname.FinalTxn
		}
	}
	l.Missing = slices.DeleteFunc(slices.Clone(l.Acknowledged), func(x Written) bool { return kept[x.Value] || x.Return > finalRead[keyOf[x.Value]] })
	return l
}

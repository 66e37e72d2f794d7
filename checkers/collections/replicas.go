package collections

import (
	"fmt"
	"maps"
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/optional"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/opname"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// ReplicasAgree checks that the servers which answer after the faults come to have the same content. The probe reads at each
// of them until they do, so only its last round counts.
func ReplicasAgree() optional.Checker {
	return optionalChecker(replicasRule, func(e *checkers.Evidence, r *checkers.Result) {
		if deciding(e, opname.ReplicaRead) == nil {
			return
		}
		first := map[string]replicaRead{} // by key
		for _, x := range lastRound(e, r) {
			other, known := first[x.Key]
			if !known {
				first[x.Key] = x
				continue
			}
			r.Examined(1)
			if difference := x.differenceFrom(other); difference != "" {
				r.Find(replicasRule.ID, "they differ after the faults", outcome.Bug, []uint64{other.op.Call, x.op.Call}, "%s, at %s", difference, x.op.ReturnAt)
			}
		}
	})
}

// replicaRead is what one server has returned.
type replicaRead struct {
	opname.Replica
	op      *history.Op
	content []string // for people, and without an order
}

// lastRound returns its reads that have succeeded, of the servers whose reads all have.
func lastRound(e *checkers.Evidence, r *checkers.Result) (all []replicaRead) {
	round := 0
	for i := range e.Ops {
		op := &e.Ops[i]
		if !opname.Is(op, opname.ReplicaRead) {
			continue
		}
		at := decode[opname.Replica](r, op.Args)
		if at.Round != round {
			round, all = at.Round, nil
		}
		if op.Status == history.OK {
			all = append(all, replicaRead{at, op, contentOf(r, op, at.Key)})
		} else {
			all = slices.DeleteFunc(all, func(x replicaRead) bool { return x.Host == at.Host })
		}
	}
	return all
}

func contentOf(r *checkers.Result, read *history.Op, key string) (content []string) {
	var members []string
	switch {
	case key != "":
		return []string{fmt.Sprintf("%q", decode[string](r, read.Result))}
	case read.Result.Decode(&members) == nil:
		for _, v := range members {
			content = append(content, fmt.Sprintf("%q", v))
		}
		return content
	}
	entries := decode[map[int64]string](r, read.Result)
	for _, offset := range slices.Sorted(maps.Keys(entries)) {
		content = append(content, fmt.Sprintf("%q at offset %d", entries[offset], offset))
	}
	return content
}

// differenceFrom describes it, or returns "".
func (x replicaRead) differenceFrom(other replicaRead) string {
	lacked, surplus := x.lacks(other), other.lacks(x)
	switch {
	case len(lacked)+len(surplus) == 0:
		return ""
	case x.Key != "":
		return fmt.Sprintf("%s still holds %s on %s, and %s on %s", x.Key, other.content[0], other.Host, x.content[0], x.Host)
	case len(lacked) == 0:
		x, other, lacked = other, x, surplus
	}
	return fmt.Sprintf("%s still lacks %d of the %d values that %s has, first %s", x.Host, len(lacked), len(other.content), other.Host, lacked[0])
}

func (x replicaRead) lacks(other replicaRead) []string {
	has := setOf(x.content)
	return slices.DeleteFunc(slices.Clone(other.content), func(v string) bool { return has[v] })
}

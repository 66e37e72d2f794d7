package collections

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/opname"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// Log checks what Set does, and that all clients see one order of offsets. Reads during the faults may be stale, and
// offsets may have gaps.
func Log() checkers.Checker {
	return logRules.checker(func(e *checkers.Evidence, r *checkers.Result, all writes) {
		var entries []entry
		for _, op := range succeeded(e, opname.Append, opname.Read, opname.FinalRead) {
			entries = append(entries, entriesOf(r, op)...)
		}
		for _, x := range entries {
			all.checkWritten(r, x.op, x.value)
		}
		if final := deciding(e, opname.FinalRead); final != nil {
			all.checkKept(r, final, logValues(r, final), 0)
		}
		checkOffsets(r, entries)
		checkAppendOrder(r, slices.DeleteFunc(entries, func(x entry) bool { return x.op.Name != opname.Append }))
	}, offsetsRule, duplicateRule)
}

// entry is a value at an offset, as one operation saw it.
type entry struct {
	op     *history.Op
	offset int64
	value  string
}

func (x entry) text(r *checkers.Result) string {
	verb := "read"
	if x.op.Name == opname.Append {
		verb = "appended"
	}
	return fmt.Sprintf("%s %s %q at offset %d at %s", r.HostName(x.op.Client), verb, history.Abridge([]byte(x.value)), x.offset, x.op.ReturnAt)
}

func entriesOf(r *checkers.Result, op *history.Op) (all []entry) {
	if op.Name == opname.Append {
		return []entry{{op, decode[int64](r, op.Result), decode[string](r, op.Args)}}
	}
	read := decode[map[int64]string](r, op.Result)
	for _, offset := range slices.Sorted(maps.Keys(read)) {
		all = append(all, entry{op, offset, read[offset]})
	}
	return all
}

// checkOffsets checks that offsets and values correspond one to one.
func checkOffsets(r *checkers.Result, entries []entry) {
	byOffset, byValue := map[int64]entry{}, map[string]entry{}
	for _, x := range entries {
		if first, seen := byOffset[x.offset]; !seen {
			byOffset[x.offset] = x
		} else if first.value != x.value {
			r.Find(offsetsRule.ID, "two values at one offset", outcome.Bug, []uint64{first.op.Call, x.op.Call}, "%s, but %s", first.text(r), x.text(r))
		}
		if first, seen := byValue[x.value]; !seen {
			byValue[x.value] = x
		} else if first.offset != x.offset {
			r.Find(duplicateRule.ID, "one value at two offsets", outcome.Bug, []uint64{first.op.Call, x.op.Call}, "%s, and %s", first.text(r), x.text(r))
		}
	}
}

// checkAppendOrder compares each append with the highest offset that was acknowledged before it began.
func checkAppendOrder(r *checkers.Result, byCall []entry) {
	byReturn := slices.SortedFunc(slices.Values(byCall), func(a, b entry) int { return cmp.Compare(a.op.Return, b.op.Return) })
	var highest *entry
	for _, x := range byCall {
		for ; len(byReturn) > 0 && byReturn[0].op.Return < x.op.Call; byReturn = byReturn[1:] {
			if highest == nil || byReturn[0].offset > highest.offset {
				highest = &byReturn[0]
			}
		}
		if highest != nil && x.offset < highest.offset {
			r.Find(offsetsRule.ID, "a later append gets a lower offset", outcome.Bug, []uint64{highest.op.Call, x.op.Call}, "%s, and then %s", highest.text(r), x.text(r))
		}
	}
}

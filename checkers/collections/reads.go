package collections

import (
	"maps"
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/optional"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/opname"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// SetReadsLast checks that the final read of a set has each value that any read has returned.
func SetReadsLast() optional.Checker { return readsLast(setValues) }

// LogReadsLast is SetReadsLast for a log.
func LogReadsLast() optional.Checker { return readsLast(logValues) }

func setValues(r *checkers.Result, read *history.Op) []string {
	return decode[[]string](r, read.Result)
}

func logValues(r *checkers.Result, read *history.Op) []string {
	return slices.Sorted(maps.Values(decode[map[int64]string](r, read.Result)))
}

// readsLast leaves the values that were acknowledged, and those that were never written, to the other rules.
func readsLast(valuesOf func(*checkers.Result, *history.Op) []string) optional.Checker {
	c := optionalChecker(readsRule, func(e *checkers.Evidence, r *checkers.Result) {
		final := deciding(e, opname.FinalRead)
		if final == nil {
			return
		}
		kept, all := setOf(valuesOf(r, final)), writesOf(e, r, valueRules{})
		for _, read := range succeeded(e, opname.Read, opname.FinalRead) {
			if read.Return > final.Call {
				continue
			}
			values := valuesOf(r, read)
			r.Examined(min(len(values), 1)) // an empty read has seen nothing that could be lost
			for _, v := range values {
				if w := all.byValue[v]; !kept[v] && w != nil && w.Status != history.OK {
					r.Find(readsRule.ID, "missing after the faults", outcome.Bug, []uint64{w.Call, read.Call, final.Call},
						"%s read %q at %s, and the final read lacks it; its write was never acknowledged", r.HostName(read.Client), v, read.ReturnAt)
				}
			}
		}
	})
	c.OnRequest = true
	return c
}

// LogPrefix checks that each read of a log is a prefix of it, so that a reader can go on from the last offset that it has seen.
func LogPrefix() optional.Checker {
	return optionalChecker(prefixRule, func(e *checkers.Evidence, r *checkers.Result) {
		final := deciding(e, opname.FinalRead)
		if final == nil {
			return
		}
		// Only the entries that last are compared: the other rules report those that do not.
		lasting, all := entriesOf(r, final), writesOf(e, r, valueRules{})
		for _, read := range succeeded(e, opname.Read, opname.FinalRead) {
			if seen := decode[map[int64]string](r, read.Result); read != final && len(seen) > 0 {
				r.Examined(1)
				all.checkPrefix(r, read, seen, lasting)
			}
		}
	})
}

func (all writes) checkPrefix(r *checkers.Result, read *history.Op, seen map[int64]string, lasting []entry) {
	last, reader := slices.Max(slices.Sorted(maps.Keys(seen))), r.HostName(read.Client)
	for _, x := range lasting {
		if x.offset > last {
			break
		}
		w := all.byValue[x.value]
		if _, has := seen[x.offset]; has || w == nil {
			continue
		}
		if w.Status == history.OK && w.Return < read.Call {
			r.Find(prefixRule.ID, "a read skips an acknowledged entry", outcome.Bug, []uint64{w.Call, read.Call},
				"%s read up to offset %d at %s, and skipped %q at offset %d, which was acknowledged at %s", reader, last, read.ReturnAt, x.value, x.offset, w.ReturnAt)
		} else {
			r.Find(prefixRule.ID, "an entry appears behind a reader", outcome.Bug, []uint64{w.Call, read.Call, x.op.Call},
				"%s read up to offset %d at %s, and %q appeared at offset %d afterwards", reader, last, read.ReturnAt, x.value, x.offset)
		}
	}
}

func setOf(values []string) map[string]bool {
	set := map[string]bool{}
	for _, v := range values {
		set[v] = true
	}
	return set
}

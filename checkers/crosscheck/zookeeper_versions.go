package crosscheck

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// ReusesVersion reports whether a write that requires version 0 was applied to a node that had been changed, although
// its client had last seen the node unchanged.
func ReusesVersion(log *history.Log) bool {
	for i := range log.Ops {
		op := &log.Ops[i]
		for _, part := range partsOf(op) {
			if op.Status == history.Fail || part.Needs != 0 || !slices.Contains([]string{"set", "delete", "check"}, part.Name) {
				continue
			}
			at, ok := appliedAt(log, op)
			actual := latestStat(log, part.Path, func(_ *history.Op, s history.Stat) bool { return s.Mzxid < at })
			known := latestStat(log, part.Path, func(o *history.Op, _ history.Stat) bool { return o.Client == op.Client && o.Return < op.Call })
			if ok && actual.Mzxid != actual.Czxid && known.Mzxid == known.Czxid {
				return true
			}
		}
	}
	return false
}

// partsOf returns the operations of a multi, or any other call as one part.
func partsOf(op *history.Op) []history.Part {
	switch {
	case op.Kind != history.Call || op.Detail == nil:
		return nil
	case op.Detail.Parts != nil:
		return op.Detail.Parts
	}
	return []history.Part{{Name: op.Name, Path: op.Path, Detail: *op.Detail}}
}

// appliedAt returns the zxid of a call that succeeded at the servers. A call that never returned has no xid, and is taken
// to be the next write of its session.
func appliedAt(log *history.Log, op *history.Op) (wire.Zxid, bool) {
	for i := range log.Facts {
		if f := &log.Facts[i]; f.Kind == history.Applied && f.Seq > op.Call && f.Session == op.Session && (op.Xid == 0 || f.Xid == op.Xid) {
			return f.Zxid, f.Code == wire.OK
		}
	}
	return 0, false
}

// latestStat returns the newest of the selected stats that calls returned for a node. It is zero if there is none.
func latestStat(log *history.Log, path wire.Path, selected func(*history.Op, history.Stat) bool) (latest history.Stat) {
	for i := range log.Ops {
		op := &log.Ops[i]
		for _, part := range partsOf(op) {
			if part.Path == path && part.Stat.Mzxid > latest.Mzxid && selected(op, part.Stat) {
				latest = part.Stat
			}
		}
	}
	return latest
}

package shrink

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
)

// sentAt returns when the write was sent that has changed a node, as a timetable has it. It is 0 for any other fact.
func (r reader) sentAt(change *history.Fact) clock.Span {
	if change.Kind != history.NodeChanged {
		return 0
	}
	applied := slices.IndexFunc(r.log.Facts, func(f history.Fact) bool { return f.Kind == history.Applied && f.Zxid == change.Zxid })
	if applied < 0 {
		return 0
	}
	f := &r.log.Facts[applied]
	for i := len(r.log.Ops) - 1; i >= 0; i-- { // some libraries count from 1 on each connection
		if op := &r.log.Ops[i]; op.Session == f.Session && op.Xid == f.Xid && op.Call < f.Seq {
			return clock.Span(time.Duration(r.since(op.CallAt)).Truncate(time.Millisecond))
		}
	}
	return 0
}

// NameWrites sets Event.Writes in the result of ReadClues, from the timetable of the same run.
func (r *Clues) NameWrites(requests caveats.Timetable) {
	for _, signature := range sorting.Keys(r.Evidence) {
		for i := range r.Evidence[signature] {
			e := &r.Evidence[signature][i]
			for _, row := range requests {
				if e.sent > 0 && row.Writes && slices.Contains(row.Times, e.sent) {
					e.Writes = append(e.Writes, row.Class)
				}
			}
		}
	}
}

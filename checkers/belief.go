package checkers

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history/outcome"
)

// Belief judges that no two clients believe at one time that they hold the same lock. No
// lock can keep that promise to a client that is cut off while its session ends: that
// overlap is a limitation.
func Belief() Checker {
	return builtIn(beliefChecker, func(e *Evidence, r *Result) {
		b := &belief{r, e}
		holds := e.Holds()
		r.Examined(len(holds))
		b.sweep(holds)
		r.Threat(lostWhileHeld, e.lostHolds())
	})
}

type belief struct {
	*Result
	*Evidence
}

// sweep keeps, for each lock, the holds that have not ended when the next begins.
func (b *belief) sweep(holds []*Hold) {
	open := map[string][]*Hold{}
	for _, h := range holds {
		lock := h.Acquire.Name
		open[lock] = slices.DeleteFunc(open[lock], func(o *Hold) bool { return o.Until < h.from() })
		for _, earlier := range open[lock] {
			b.overlap(earlier, h)
		}
		open[lock] = append(open[lock], h)
	}
}

func (b *belief) overlap(earlier, later *Hold) {
	first, second := earlier.Acquire, later.Acquire
	class, shape, how := outcome.Bug, "overlap with a live session", ""
	proof := []uint64{first.Call, second.Call}
	if ended := b.excuse(first, second); ended != nil {
		class, shape = outcome.Limitation, "overlap after session loss"
		how = fmt.Sprintf("; session %s of %s had begun to close at %s", ended.Session, ClientName(b.owner[ended.Session]), ended.At)
		proof = append(proof, ended.Seq)
	}
	b.Find(meBelief, shape, class, proof, "%s had held %s since %s without releasing it when %s also acquired it at %s%s",
		ClientName(first.Client), first.Name, first.ReturnAt, ClientName(second.Client), second.ReturnAt, how)
}

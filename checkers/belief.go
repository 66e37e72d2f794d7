package checkers

import (
	"fmt"

	"github.com/zoobreak/zoobreak/checkers/internal/excuses"
)

// Belief checks that no more clients believe at one time that they hold a lock than it admits. No lock can guarantee that to a
// client whose session or lease ends while it is paused. So an overlap after such an end is a limitation, unless both have the
// same token, or the holder knew of the end. Whether it could have let go in time is the rule holder-notified.
// A program whose lock is no ZooKeeper node records its lease with p.Lease.
func Belief() Checker {
	return builtIn(beliefChecker, func(e *Evidence, r *Result) {
		x := e.index()
		r.Examined(len(x.Locks()))
		for _, o := range x.Overlaps() {
			o, isDeclared := o.Declared()
			if !isDeclared || o.Second.Election {
				continue
			}
			first, excuse := excuses.OfOverlap(x, excuses.LockOverlap, o)
			r.show(meBelief, excuse, fmt.Sprintf("%s had held %s since %s without releasing it when %s also acquired it at %s",
				r.HostName(first.Client), first.Name, first.At, r.HostName(o.Second.Client), o.Second.At))
		}
		e.countExpiries(r)
	})
}

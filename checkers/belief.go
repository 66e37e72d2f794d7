package checkers

// Belief checks that no more clients believe at one time that they hold a lock than it admits. No lock can guarantee that to a
// client whose session or lease ends while it is partitioned or paused: that overlap is a limitation, unless both
// have the same token. A program whose lock is no ZooKeeper node records its lease with p.Lease.
func Belief() Checker {
	return builtIn(beliefChecker, func(e *Evidence, r *Result) {
		r.Examined(len(e.Holds()))
		for _, o := range e.locks().Overlaps() {
			first, second := o.First.Acquire, o.Second.Acquire
			r.Find(meBelief, o.Shape, o.Class, append(o.Proof, first.Call, second.Call),
				"%s had held %s since %s without releasing it when %s also acquired it at %s%s",
				r.HostName(first.Client), first.Name, first.ReturnAt, r.HostName(second.Client), second.ReturnAt, o.Detail)
		}
		e.countExpiries(r)
	})
}

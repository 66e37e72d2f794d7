package defects

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// symptom is one thing that a finding objects to. Each rule sets the fields that it has.
type symptom struct {
	*held.Index
	by uint64 // the position at which it was seen

	node    *held.Node     // that should not be there
	holds   []*held.Hold   // one that has no right to the lock, or those that overlap
	attempt *history.Op    // the last of the attempts to get a lock, all of which fail
	waiter  int            // a process that makes no progress
	failure *history.Fact  // of a process
	stack   []history.Site // of that waiter or that failure, innermost first, if it is known
	item    wire.Path      // that is never processed
	put     uint64         // the position at which that was created
	view    *history.Fact  // that is stale
	passed  *history.Fact  // a barrier, too early
	silent  []int          // processes of which one has stopped its work
}

// symptomsOf returns none for the user's own assertions and properties, because nothing shows what those are about.
func symptomsOf(x *held.Index, f outcome.Finding) []symptom {
	if !x.ZooKeeper || len(f.Evidence) == 0 {
		return nil
	}
	e := evidence{x, f.Evidence}
	s := symptom{Index: x, by: slices.Max(f.Evidence)}
	switch f.Rule {
	case "lock-granted", "leader-elected", "permit-freed":
		s.node, s.attempt = s.blockerIn(e), e.lastAttempt()
		if wait := e.fact(history.AcquireBegan); wait != nil {
			s.silent = []int{wait.Client}
		}
	case "U7-orphan-node":
		s.by = held.Endless
		s.node = s.orphanIn(e)
	case "registered-once":
		s.node = s.surplusIn(e)
	case "grant-is-live":
		holds := e.holds()
		s.holds = holds[max(0, len(holds)-1):] // an earlier one only shows whose turn it was
	case "ME-belief", "one-holder":
		s.holds = e.holds()
	case "view-converges":
		s.view = cmp.Or(e.fact(history.DeclaredChildren), e.fact(history.DeclaredData))
	case "barrier-holds":
		if e.fact(factkind.DeclaredLeft) == nil {
			s.passed = e.fact(factkind.DeclaredPassed)
		}
	case "barrier-opens":
		return s.parties(slices.Concat(e.facts(factkind.DeclaredArrived), e.facts(factkind.DeclaredLeaving)))
	case "item-processed":
		return s.items(e.fact(factkind.DeclaredEnqueued))
	case "habit-stopped":
		s.silent = e.clients()
	case "program-stuck":
		return s.threads(e.facts(history.Blocked))
	case string(history.Hung), string(history.Crashed), string(history.DeclaredFailure):
		return s.ofFailure(e.fact(history.ProcessFailed))
	default:
		return nil
	}
	return []symptom{s}
}

// parties returns a symptom for each declaration that is the last of its process at that barrier.
func (s symptom) parties(steps []*history.Fact) (all []symptom) {
	for _, step := range steps {
		hasLeft := func(f history.Fact) bool {
			return f.Kind == factkind.DeclaredLeft && f.Client == step.Client && f.Path == step.Path && step.Seq < f.Seq && f.Seq < s.by
		}
		if !slices.ContainsFunc(s.Facts, hasLeft) {
			s.waiter = step.Client
			all = append(all, s)
		}
	}
	return all
}

// items returns a symptom for each node of a queue that was written during an acknowledged put.
func (s symptom) items(put *history.Fact) (all []symptom) {
	if put == nil {
		return nil
	}
	first := slices.IndexFunc(s.Facts, func(f history.Fact) bool {
		return f.Kind == factkind.DeclaredEnqueuing && f.Client == put.Client && f.Path == put.Path && f.Guest != nil && f.Guest.Data == put.Guest.Data
	})
	if first < 0 {
		return nil
	}
	for _, n := range s.WrittenBy(put.Client, s.Facts[first].Seq, put.Seq) {
		if n.Session == 0 && (matches(kazooItem, n.Path) || matches(curatorItem, n.Path)) {
			all = append(all, s.ofItem(n))
		}
	}
	return all
}

// ofItem ends where another item gets the same path. The numbers start again when an empty container is removed.
func (s symptom) ofItem(created *history.Fact) symptom {
	s.item, s.put = created.Path, created.Seq
	reuses := func(c *history.Fact) bool { return c.Path == s.item && c.Guest.Event == wire.NodeCreated }
	for _, t := range s.Transactions() {
		if t.Zxid > created.Zxid && slices.ContainsFunc(t.Changes, reuses) {
			s.by = min(s.by, t.Seq)
		}
	}
	return s
}

// threads returns a symptom for each blocked goroutine or thread.
func (s symptom) threads(stacks []*history.Fact) (all []symptom) {
	for _, f := range stacks {
		s.waiter, s.stack, s.node = f.Client, f.Guest.Group.Stack, nil
		if s.isIn("lock.py", "_inner_acquire") || s.isIn("LockInternals.java", "internalLockLoop") || s.isIn("lock.go", "LockWithData") {
			s.node = s.unlessLeaked(s.headBefore(f.Client))
		}
		all = append(all, s)
	}
	return all
}

// ofFailure returns the symptoms of a process that has crashed, failed its test, or hangs.
func (s symptom) ofFailure(f *history.Fact) []symptom {
	if f == nil || f.Guest == nil || f.Guest.Failure == nil {
		return nil
	}
	if !isHang(*f) {
		s.failure, s.stack = f, s.traceOf(f)
		return []symptom{s}
	}
	s.by = s.Facts[slices.IndexFunc(s.Facts, isHang)].Seq // that process is killed then, which changes the tree
	return s.threads(s.stacksOf(f))
}

func isHang(f history.Fact) bool {
	return f.Kind == history.ProcessFailed && f.Guest != nil && f.Guest.Failure != nil && f.Guest.Failure.Kind == history.Hung
}

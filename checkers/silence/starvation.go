package silence

import (
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
)

// StarvesAt reports whether a program keeps a lock for much longer than its turns take, while another waits. Due is when that
// will have lasted for the patience. The history must be sorted.
func StarvesAt(log *history.Log, now clock.Instant, patience time.Duration) (due clock.Instant, starving bool) {
	if !slices.ContainsFunc(log.Ops, func(op history.Op) bool { return op.Kind == history.Release }) {
		return 0, false // the index is not worth building
	}
	due = clock.Never
	for _, l := range keptLocks(held.Of(log), now, patience) {
		due = min(due, l.due)
	}
	return due, due != clock.Never
}

// starvedWaiters returns the kept locks that had lasted at the end of the wait.
func starvedWaiters(x *held.Index, end *history.Fact) (all []Suspect) {
	for _, l := range keptLocks(x, end.At, end.Guest.Patience) {
		if l.due <= end.At {
			l.Evidence = append(l.Evidence, end.Seq)
			all = append(all, l.Suspect)
		}
	}
	return all
}

// keptLocks leaves out a lock that is not seen to be taken in turns. That one elects a leader, and its waiters are standbys.
func keptLocks(x *held.Index, now clock.Instant, patience time.Duration) (all []lull) {
	for _, h := range x.Locks() {
		if x.Healed == nil || h.Until != held.Endless || !x.IsRunning(h.Client, h.From) || x.LostBy(h, now) {
			continue
		}
		turns, longest := usualTurns(x, h.Name)
		usual := held.Handover + 2*longest
		if turns < leastRepeats || now.Sub(h.At) <= usual || mayNeedStopped(x, h.At.Add(usual)) {
			continue
		}
		w := longestWaiter(x, h, now)
		if w == nil {
			continue
		}
		since := max(w.At, lastTurn(x, h))
		if now.Sub(since) <= usual {
			continue
		}
		s := starves(x, h, w, now)
		s.Message += fmt.Sprintf("; its %d undisturbed turns took at most %s", turns, longest.Round(time.Millisecond))
		all = append(all, lull{s, since, max(since, x.Healed.At).Add(patience + 2*longest)})
	}
	return all
}

func starves(x *held.Index, h *held.Hold, w *held.Wait, now clock.Instant) Suspect {
	s := newSuspect(programs.LockGranted, "the holder never releases it", h.Client, h.Evidence, w.Seq)
	s.Headline, s.Innocent = "Holder starves its waiters", "a holder that is meant to keep the lock"
	s.Quote = "Once the faults are over, a lock that is taken in turns is released for its waiters."
	s.Message = fmt.Sprintf("%s has held %s since %s, and still does at %s, while %s waits for it",
		x.HostName(h.Client), h.Name, h.At, now, x.HostName(w.Client))
	return s
}

// usualTurns counts the holds of a lock that their programs released while no fault lasted, and returns the longest.
func usualTurns(x *held.Index, lock string) (n int, longest time.Duration) {
	for _, h := range x.Locks() {
		disturbs := func(f held.Fault) bool { return f.On.At <= h.EndAt && h.At <= f.Felt }
		isReleased := h.Name == lock && h.Release != nil && h.Release.Kind == history.Release
		if isReleased && !slices.ContainsFunc(x.Faults(), disturbs) && !x.LostBy(h, h.EndAt) {
			n, longest = n+1, max(longest, h.EndAt.Sub(h.At))
		}
	}
	return n, longest
}

// mayNeedStopped reports whether a program has ended after the faults, before a hold was overdue. The run stops those that take
// no part in a lock, and the holder may wait for one of them.
func mayNeedStopped(x *held.Index, overdue clock.Instant) bool {
	return slices.ContainsFunc(x.Processes, func(p *held.Process) bool {
		return p.Returned != nil && p.Returned.Seq > x.Healed.Seq && p.Returned.At <= overdue
	})
}

// longestWaiter returns a wait of another process for the lock of a hold. It is nil if the holder itself waits for another
// lock, which is a deadlock or another holder's fault.
func longestWaiter(x *held.Index, h *held.Hold, now clock.Instant) *held.Wait {
	waits := slices.Concat(x.Waits(), x.InferredLockWaits(now))
	if slices.ContainsFunc(waits, func(w *held.Wait) bool { return w.Client == h.Client && string(w.Path) != h.Name }) {
		return nil
	}
	for i := range x.Ops { // a program that tries with a timeout begins a new wait each time
		op := &x.Ops[i]
		hasFailed := op.Kind == history.Acquire && op.Name == h.Name && op.Return != 0 && op.Status != history.OK
		if hasFailed && op.Client != h.Client && op.Return > h.From && keepsTrying(x, op, now) {
			return &held.Wait{Client: op.Client, Seq: op.Call, At: op.CallAt}
		}
	}
	return held.First(waits, func(w *held.Wait) bool { return w.Client != h.Client && string(w.Path) == h.Name })
}

// keepsTrying reports whether the program of a failed acquire has not got the lock since, and has failed again lately or waits.
func keepsTrying(x *held.Index, failed *history.Op, now clock.Instant) bool {
	latest := failed
	for i := range x.Ops {
		op := &x.Ops[i]
		if op.Kind != history.Acquire || op.Client != failed.Client || op.Name != failed.Name || op.Call <= failed.Call {
			continue
		}
		if latest = op; op.Status == history.OK {
			return false
		}
	}
	waits := func(w *held.Wait) bool { return w.Client == failed.Client && string(w.Path) == failed.Name }
	return x.IsRunning(failed.Client, failed.Call) && (now.Sub(latest.ReturnAt) <= held.RetryGap || slices.ContainsFunc(x.Waits(), waits))
}

// lastTurn returns when the last hold began that shows a lock to be in use. Readers may go on while one of them starves a writer.
func lastTurn(x *held.Index, h *held.Hold) clock.Instant {
	return held.Last(x.Locks(), func(o *held.Hold) bool { return o == h || o.Name == h.Name && !(o.Shared && h.Shared) }).At
}

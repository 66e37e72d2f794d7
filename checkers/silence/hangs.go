package silence

import (
	"fmt"
	"slices"
	"sort"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/wire"
)

// hangs returns the oldest open call of a running program that nothing explains. All has the series of the same name.
func (m moment) hangs(s *series, all []*series) []lull {
	if s.exit != nil {
		return nil
	}
	for _, start := range s.open {
		if m.now.Sub(start.At) < held.Reaction || s.mayHaveLeft(start) || m.mayWaitByDesign(s, start, all) {
			continue
		}
		x := s.suspect("it never returns", "Call never returns", start.Seq)
		x.Innocent = "a call that is meant to wait"
		x.Message = fmt.Sprintf("%q, which %s began at %s, has not returned by %s", s.name, m.HostName(s.process), start.At, m.now)
		if before := held.Last(s.ended, func(end *history.Fact) bool { return end.Seq < start.Seq }); before != nil && before.Guest.Error != "" {
			x.Evidence = []uint64{before.Seq, start.Seq}
			x.Message += "; the call before it failed: " + oneLine(before.Guest.Error)
		}
		return []lull{{x, start.At, m.dueAt(start.At)}}
	}
	return nil
}

// mayHaveLeft reports whether a call may have ended in a way that is not recorded, since its process has completed a later one.
func (s *series) mayHaveLeft(start *history.Fact) bool {
	isLater := func(end *history.Fact) bool { return end.Guest.Since > start.At }
	return !start.Guest.Statement.ShowsEnd && slices.ContainsFunc(s.ended, isLater)
}

// mayWaitByDesign reports whether a call may be that of a standby, or of a consumer with nothing to take. Its process has then
// declared a wait, or still watches or polls a node that such calls use. The rules of locks judge whether that wait should end.
func (m moment) mayWaitByDesign(s *series, start *history.Fact, all []*series) bool {
	used, everSucceeded := m.dirsUsedBy(all)
	waitsInCall := func(w *held.Wait) bool {
		if w.Client != s.process || w.At.Add(held.Prompt) < start.At {
			return false
		}
		// A later wait is that of another thread, unless such calls take locks, and may try again.
		return w.At.Sub(start.At) <= held.Prompt || !everSucceeded || slices.ContainsFunc(all, m.acquiresInCalls)
	}
	if slices.ContainsFunc(m.Waits(), waitsInCall) {
		return true
	}
	if !everSucceeded && len(m.Faults()) == 0 {
		return true // it may be the program's main loop
	}
	requests := m.Requests(s.process, start.Seq, held.Endless)
	if first := held.First(requests, held.IsAboutNode); first != nil && m.beginsCall(first, start) {
		used[first.Path] = true
	}
	return slices.ContainsFunc(requests, func(op *history.Op) bool {
		mayBeItsOwn := held.IsAboutNode(op) && (!everSucceeded || used[op.Path] || op.Path != "/" && used[op.Path.Parent()])
		return mayBeItsOwn && m.stillWaits(op) && !s.isInLaterCall(op, start)
	})
}

// beginsCall reports whether a request is likely the first of a call, and not the routine of another thread.
func (m moment) beginsCall(op *history.Op, start *history.Fact) bool {
	isRoutine := func(earlier *history.Op) bool {
		return earlier.Path == op.Path && start.At.Sub(earlier.CallAt) <= held.Recently
	}
	return op.CallAt.Sub(start.At) <= held.Prompt && !slices.ContainsFunc(m.Requests(op.Client, 0, start.Seq), isRoutine)
}

// acquiresInCalls reports whether a successful call of a series has asked for a lock and got it.
func (m moment) acquiresInCalls(s *series) bool {
	calls := s.successes()
	return slices.ContainsFunc(m.Locks(), func(h *held.Hold) bool {
		contains := func(end *history.Fact) bool { return end.Guest.Since <= h.Acquire.CallAt && h.At <= end.At }
		return h.Client == s.process && h.Acquire != nil && slices.ContainsFunc(calls, contains)
	})
}

// stillWaits reports whether a request has left a watch that has not fired, or is recent enough to be a poll.
func (m moment) stillWaits(op *history.Op) bool {
	return held.IsAnswered(op) && m.now.Sub(op.CallAt) <= held.RetryGap || m.StillWatches(op)
}

// isInLaterCall reports whether a request was sent during a call that began after another, and has ended.
func (s *series) isInLaterCall(op *history.Op, start *history.Fact) bool {
	return slices.ContainsFunc(s.ended, func(end *history.Fact) bool {
		return start.At < end.Guest.Since && end.Guest.Since <= op.CallAt && op.Call < end.Seq
	})
}

// dirsUsedBy returns the nodes that were requested during at least half of the successful calls of some series, with their parents
// other than the root. The request of another thread falls into a call only now and then.
func (m moment) dirsUsedBy(all []*series) (used map[wire.Path]bool, everSucceeded bool) {
	used = map[wire.Path]bool{}
	for _, s := range all {
		calls, counts := s.successes(), map[wire.Path]int{}
		for _, end := range calls {
			for _, path := range m.pathsDuring(s.process, end) {
				counts[path]++
				used[path] = used[path] || 2*counts[path] >= len(calls)
			}
		}
		everSucceeded = everSucceeded || len(calls) > 0
	}
	delete(used, "/")
	return used, everSucceeded
}

// pathsDuring returns the nodes that a process has requested during a call, and their parents, each once.
func (m moment) pathsDuring(process int, end *history.Fact) (paths []wire.Path) {
	requests := m.Requests(process, 0, end.Seq)
	first := sort.Search(len(requests), func(i int) bool { return requests[i].CallAt >= end.Guest.Since })
	for _, op := range requests[first:] {
		if held.IsAboutNode(op) && op.Path != "/" {
			paths = append(paths, op.Path, op.Path.Parent())
		}
	}
	sorting.Values(paths)
	return slices.Compact(paths)
}

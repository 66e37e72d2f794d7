package silence

import (
	"fmt"
	"slices"
	"sort"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/histories/held"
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
	if slices.ContainsFunc(m.Waits(), func(w *held.Wait) bool { return w.Client == s.process && w.At.Add(held.Prompt) >= start.At }) {
		return true
	}
	used, everSucceeded := m.dirsUsedBy(all)
	if !everSucceeded && len(m.Faults()) == 0 {
		return true // it may be the program's main loop
	}
	requests := m.Requests(s.process, start.Seq, held.Endless)
	if first := held.First(requests, held.IsAboutNode); first != nil && first.CallAt.Sub(start.At) <= held.Prompt {
		used[first.Path] = true
	}
	return slices.ContainsFunc(requests, func(op *history.Op) bool {
		mayBeItsOwn := held.IsAboutNode(op) && (!everSucceeded || used[op.Path] || op.Path != "/" && used[op.Path.Parent()])
		return mayBeItsOwn && m.stillWaits(op) && !s.isInLaterCall(op, start)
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

// dirsUsedBy returns the nodes that were requested during successful calls, with their parents other than the root.
func (m moment) dirsUsedBy(all []*series) (used map[wire.Path]bool, everSucceeded bool) {
	used = map[wire.Path]bool{}
	for _, s := range all {
		for _, end := range s.successes() {
			everSucceeded = true
			requests := m.Requests(s.process, 0, end.Seq)
			first := sort.Search(len(requests), func(i int) bool { return requests[i].CallAt >= end.Guest.Since })
			for _, op := range requests[first:] {
				if held.IsAboutNode(op) && op.Path != "/" {
					used[op.Path], used[op.Path.Parent()] = true, true
				}
			}
		}
	}
	delete(used, "/")
	return used, everSucceeded
}

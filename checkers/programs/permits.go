package programs

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/internal/excuses"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/wire"
)

// semaphore is a lock with several permits, each of which is an ephemeral node that its holder deletes.
type semaphore struct {
	name    string
	permits int
	holds   []*held.Hold
	sample  *held.Node // that of a hold which was released
}

func (m *moment) semaphores() (all []*semaphore) {
	for _, h := range m.Locks() {
		if h.Shared || h.Permits() == 1 {
			continue
		}
		s := held.First(all, func(s *semaphore) bool { return s.name == h.Name })
		if s == nil {
			s = &semaphore{name: h.Name, permits: h.Permits()}
			all = append(all, s)
		}
		s.holds = append(s.holds, h)
		if s.sample == nil && h.Node() != nil && h.Node().Removal == held.ByRequest && h.Node().Deleted > h.From {
			s.sample = h.Node()
		}
	}
	return slices.DeleteFunc(all, func(s *semaphore) bool { return s.sample == nil })
}

// isPermit reports whether a node is beside those of the holders, and is named like one of them but for its ids and numbers.
func (s *semaphore) isPermit(n *held.Node) bool {
	return n.Dir() == s.sample.Dir() && slices.ContainsFunc(s.holds, func(h *held.Hold) bool {
		return h.Node() != nil && stem(h.Node().Path) == stem(n.Path)
	})
}

func stem(node wire.Path) string {
	return strings.Map(func(r rune) rune {
		if strings.ContainsRune("0123456789abcdef-", r) {
			return -1
		}
		return r
	}, path.Base(string(node)))
}

// lastFull returns when as many processes held the semaphore as it has permits for the last time, or 0. Until then no other
// node can have taken one.
func (s *semaphore) lastFull(now clock.Instant) (at clock.Instant) {
	var open []*held.Hold
	for _, h := range s.holds {
		open = append(slices.DeleteFunc(open, func(o *held.Hold) bool { return o.Until < h.From }), h)
		if len(open) < s.permits {
			continue
		}
		end := now
		for _, o := range open {
			end = min(end, o.EndAt)
		}
		at = max(at, end)
	}
	return at
}

// leakedPermits returns a stall for each node that takes a permit, although its running owner neither holds it nor waits with it.
// The other processes go on with the remaining permits, so no lock is idle.
func (m *moment) leakedPermits() (all []stall) {
	if !m.HoldRules || !m.ZooKeeper || m.BroadWaits {
		return nil
	}
	for _, s := range m.semaphores() {
		for _, n := range m.Nodes() {
			if !n.Exists() || !s.isPermit(n) || !m.IsRunning(n.Client, n.Opened) {
				continue
			}
			since := m.unusedSince(n)
			if since == clock.Never || m.isHandover(since) {
				continue
			}
			if since = max(since, s.lastFull(m.now)); since < m.now {
				all = append(all, m.leakedPermit(s, n, since))
			}
		}
	}
	return all
}

func (m *moment) leakedPermit(s *semaphore, n *held.Node, since clock.Instant) stall {
	return stall{
		Case: excuses.Case{Client: n.Client, Name: s.name, Nodes: []wire.Path{n.Path}, Unblocked: true},
		rule: permitFreed, shape: "a node of a live session takes a permit", since: since, evidence: []uint64{n.Created}, cause: m.leftBy(n),
		text: fmt.Sprintf("the node %s takes one of the %d permits of %s, but %s, which created it at %s, neither holds that permit nor waits for it",
			n.Path, s.permits, s.name, who(m, n.Client), m.TimeOf(n.Created)),
	}
}

// unusedSince returns since when the owner of a node has had no use for it, or clock.Never if it still may have one.
func (m *moment) unusedSince(n *held.Node) clock.Instant {
	since, ended := m.TimeOf(n.Created), n.Created
	for _, h := range m.Holds() {
		if h.Client != n.Client || h.From < n.Created {
			continue
		}
		// One attempt may take several permits.
		uses := h.Node() == n || h.Start < n.Created
		released := h.Release != nil && h.Release.Kind != history.Acquire
		switch {
		case uses && !released:
			return clock.Never
		case uses:
			since = max(since, h.EndAt)
		}
		if released {
			ended = max(ended, h.Until)
		}
	}
	if m.mayWaitWith(n, ended) {
		return clock.Never
	}
	return since
}

// mayWaitWith reports whether a declaration, a recent request or a watch shows that the owner of a node may be waiting with it.
// Ended is the position of its last release since the node was created, or else that of the creation.
func (m *moment) mayWaitWith(n *held.Node, ended uint64) bool {
	// A process that has had a turn since, and has made a newer node there, waits with that one.
	newer := func(o *held.Node) bool { return o.Client == n.Client && o.Dir() == n.Dir() && o.Born > n.Born }
	if ended > n.Created && slices.ContainsFunc(m.Nodes(), newer) {
		return false
	}
	if slices.ContainsFunc(m.waiting, func(w *held.Wait) bool { return w.Client == n.Client }) {
		return true
	}
	latest := held.Last(m.Requests(n.Client, 0, held.Endless), func(op *history.Op) bool {
		return op.Path != "" && held.Within(op.Path, n.Dir())
	})
	if latest == nil || held.End(latest) < ended || held.IsDelete(latest) {
		return false
	}
	return m.now.Sub(latest.CallAt) <= held.RetryGap || m.StillWatches(latest)
}

package guarantees

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
)

// EarlierProgress is the signature of a progress notification that overtakes the first events of a watch, and was
// requested before that watch.
const EarlierProgress = watchRule + ": " + earlyProgress + requestedEarlier

const (
	earlyProgress    = "progress before events"
	requestedEarlier = "; requested before the watch"
)

// watch is what one watch has covered so far.
type watch struct {
	next int64 // the lowest revision that it may still deliver
	last *call // its latest response that raised next; nil if there was none
}

// checkWatches checks order, uniqueness, completeness and atomicity of events, and progress notifications.
// A watch that the client resumes on another connection is still one watch.
func (x *run) checkWatches() {
	watches := map[int]*watch{}
	for _, c := range x.calls {
		if c.Name != Watch || !c.ok() {
			continue
		}
		w := watches[c.in.WatchID]
		if w == nil {
			w = &watch{next: c.in.Revision}
			watches[c.in.WatchID] = w
		}
		switch {
		case c.out.Compacted != 0:
			if !x.compactedAt(c.out.Compacted) {
				x.report(watchRule, "canceled without a compaction", "%s was canceled for a compaction at revision %d, which no client asked for", c, c.out.Compacted)
			}
		case len(c.out.Events) == 0:
			x.checkProgress(w, c)
		}
		for _, events := range byRevision(c.out.Events) {
			x.checkRevision(w, c, events)
		}
	}
}

func (x *run) checkProgress(w *watch, c *call) {
	if missing, ok := x.firstChange(c.in.Key, w.next, c.out.Revision); ok {
		shape := earlyProgress
		if w.last == nil && x.progressRequestedBefore(c) {
			shape += requestedEarlier
		}
		x.report(watchRule, shape+x.circumstance(missing), "%s reported progress to revision %d, but had not delivered revision %d", c, c.out.Revision, missing)
	} else if c.out.Revision >= w.next {
		w.next, w.last = c.out.Revision+1, c
	}
}

// progressRequestedBefore reports whether the client of a watch had requested progress when it opened that watch.
func (x *run) progressRequestedBefore(watch *call) bool {
	return slices.ContainsFunc(x.calls, func(c *call) bool {
		return c.Name == Progress && c.Client == watch.Client && clock.Span(c.CallAt) <= watch.in.Opened
	})
}

// checkRevision checks the events that a response has of one revision.
func (x *run) checkRevision(w *watch, c *call, events []Event) {
	revision := events[0].Revision
	missing, skips := x.firstChange(c.in.Key, w.next, revision-1)
	switch {
	case revision < c.in.Revision && !c.in.Current:
		x.report(watchRule, "event before the start revision", "%s delivered revision %d", c, revision)
	case revision < w.next && w.last != nil:
		x.report(watchRule, "went back", "%s had reached revision %d, and then %s delivered revision %d", w.last, w.next-1, c, revision)
	case skips:
		x.report(watchRule, "events skipped"+x.circumstance(missing), "%s delivered revision %d, but not revision %d", c, revision, missing)
	}
	if known, ok := x.changes[revision]; ok && !slices.Equal(known.of(c.in.Key), events) {
		x.report(watchRule, "wrong events"+x.circumstance(revision), "at revision %d, %s delivered %s, but %s showed %s",
			revision, c, describeEvents(events), known.source, describeEvents(known.of(c.in.Key)))
	}
	if revision >= w.next || w.last == nil && c.in.Current {
		w.next, w.last = revision+1, c
	}
}

// firstChange returns the first revision in a closed range that is known to change a key. Every revision changes the
// empty key, which is all keys.
func (x *run) firstChange(key string, from, to int64) (revision int64, ok bool) {
	for revision := max(from, FirstChange); revision <= to; revision++ {
		if key == "" || x.changes[revision].of(key) != nil {
			return revision, true
		}
	}
	return 0, false
}

// circumstance refines the signature of a finding about a revision, because compaction keeps only a part of its own revision.
func (x *run) circumstance(revision int64) string {
	if x.compactedAt(revision) {
		return "; at the revision of a compaction"
	}
	return ""
}

func (x *run) compactedAt(revision int64) bool {
	return slices.ContainsFunc(x.calls, func(c *call) bool { return c.Name == Compact && c.in.Revision == revision })
}

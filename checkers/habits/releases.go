package habits

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/held"
)

// A lock that each process takes only once, at its start, has no grants that recur. What lasts is that nobody keeps it.

// addReleases gives each lock one sighting. It lasts until now, or until the beginning of a hold that is being kept.
func (t *Traffic) addReleases() {
	latest, longest := map[string]*held.Hold{}, map[string]time.Duration{}
	holds := slices.DeleteFunc(slices.Clone(t.index.Locks()), func(h *held.Hold) bool { return h.At > t.now })
	for _, h := range holds {
		latest[h.Name] = h
		if h.EndAt < t.now {
			longest[h.Name] = max(longest[h.Name], h.EndAt.Sub(h.At))
		}
	}
	for _, h := range holds {
		c := Class{Release, t.shapeOfName(h.Name)}
		switch isOverdue := h.EndAt >= t.now && t.now.Sub(h.At) > held.Handover+2*longest[h.Name]; {
		case h == latest[h.Name] && isOverdue && !t.index.LostBy(h, t.now):
			t.seen[c] = []sighting{{process: h.Client, to: h.At, position: h.Evidence}}
		case len(t.seen[c]) == 0:
			t.add(c, sighting{process: h.Client, to: clock.Never})
		}
	}
}

// passesOn reports whether several processes have had the lock of a class.
func (t *Traffic) passesOn(release Class) bool {
	return len(byProcess(t.seen[Class{Grant, release.Of}])) > 1
}

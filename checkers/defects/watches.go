package defects

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
)

// atOnce is the most virtual time that a process takes for a step which waits for nothing.
const atOnce = 10 * time.Millisecond

func (s *symptom) watchOf(op *history.Op) *held.Watch {
	return held.First(s.Watches(), func(w *held.Watch) bool { return w.Set == op })
}

// isDropped reports whether a real process has reconnected, and has neither had the event of a watch nor set it again.
func (s *symptom) isDropped(op *history.Op) bool {
	w := s.watchOf(op)
	return w != nil && w.Fired == nil && len(w.SetAgain) == 0 && s.reconnectsAfter(op) && s.usesLibrary(op.Client, "")
}

func (s *symptom) missesChange(op *history.Op) bool {
	w := s.watchOf(op)
	if w == nil {
		return false
	}
	change := s.Trigger(w)
	return change != nil && change.Seq < s.by
}

// childrenWatchStops recognizes a listing that followed a reconnect at once, and whose reply was the last of that connection.
func childrenWatchStops(s *symptom) *history.Op {
	if s.view == nil || s.view.Kind != history.DeclaredChildren {
		return nil
	}
	listing := s.lastSent(s.view.Client, func(op *history.Op) bool { return held.IsListing(op) && op.Path == s.view.Path })
	if listing == nil || !s.isDropped(listing) || !s.missesChange(listing) {
		return nil
	}
	isBrief := func(hello *history.Op) bool {
		return hello.Detail != nil && hello.Detail.HeardAt == listing.ReturnAt && listing.CallAt.Sub(hello.ReturnAt) <= atOnce
	}
	if !slices.ContainsFunc(s.Session(listing.Session).Handshakes, isBrief) {
		return nil
	}
	return listing
}

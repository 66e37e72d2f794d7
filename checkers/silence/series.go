package silence

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/held"
)

// series is the attempts of one name by one incarnation.
type series struct {
	name    string
	process int
	open    []*history.Fact // the starts of the calls that have not ended, oldest first
	ended   []*history.Fact // the ends of the others, in order
	exit    *history.Fact   // the return or the death of the incarnation; nil while it runs
}

func hasAttempts(log *history.Log) bool {
	return slices.ContainsFunc(log.Facts, func(f history.Fact) bool { return f.Kind == factkind.AttemptBegan })
}

func isOfAttempt(f *history.Fact) bool {
	switch f.Kind {
	case factkind.AttemptBegan, factkind.AttemptSucceeded, factkind.AttemptFailed, factkind.AttemptLeft:
		return f.Guest != nil && f.Guest.Statement != nil
	}
	return false
}

func endsProgram(f *history.Fact) bool { return f.Kind == history.Returned || held.EndsIncarnation(f) }

// seriesOf returns all series by name, and the names in the order of their first calls.
func seriesOf(log *history.Log) (byName map[string][]*series, names []string) {
	byName = map[string][]*series{}
	running := map[int][]*series{}
	returned := map[int]bool{} // goroutines that outlive their program begin no series
	for i := range log.Facts {
		f := &log.Facts[i]
		if endsProgram(f) {
			for _, s := range running[f.Client] {
				s.exit = f
			}
			delete(running, f.Client)
		}
		if endsProgram(f) || f.Kind == history.ClientStarted {
			returned[f.Client] = f.Kind == history.Returned
		}
		if !isOfAttempt(f) || returned[f.Client] {
			continue
		}
		name := f.Guest.Statement.Name
		s := held.Last(byName[name], func(s *series) bool { return s.process == f.Client && s.exit == nil })
		if s == nil {
			if s = (&series{name: name, process: f.Client}); byName[name] == nil {
				names = append(names, name)
			}
			byName[name], running[f.Client] = append(byName[name], s), append(running[f.Client], s)
		}
		s.add(f)
	}
	return byName, names
}

// add matches an end with a start by its instant. Calls that began together cannot be told apart, and need not be.
func (s *series) add(f *history.Fact) {
	if f.Kind == factkind.AttemptBegan {
		s.open = append(s.open, f)
		return
	}
	if i := slices.IndexFunc(s.open, func(start *history.Fact) bool { return start.Guest.Since == f.Guest.Since }); i >= 0 {
		s.open = slices.Delete(s.open, i, i+1)
	}
	s.ended = append(s.ended, f)
}

func succeeded(end *history.Fact) bool { return end.Kind == factkind.AttemptSucceeded }

func (s *series) successes() []*history.Fact {
	return slices.DeleteFunc(slices.Clone(s.ended), func(end *history.Fact) bool { return !succeeded(end) })
}

// last returns the end of its last call, or nil while one is open.
func (s *series) last() *history.Fact {
	if len(s.open) > 0 {
		return nil
	}
	return s.ended[len(s.ended)-1]
}

func (s *series) wasKilled() bool { return s.exit != nil && s.exit.Kind != history.Returned }

// longestPause returns the most time from the end of one call to the start of the next.
func (s *series) longestPause() (longest time.Duration) {
	for i := 1; i < len(s.ended); i++ {
		longest = max(longest, s.ended[i].Guest.Since.Sub(s.ended[i-1].At))
	}
	return longest
}

// isOver reports whether its program has returned, or has made no call for much longer than ever before.
func (s *series) isOver(now clock.Instant) bool {
	return s.exit != nil || s.last() != nil && now.Sub(s.last().At) > max(held.RetryGap, 2*s.longestPause())
}

// calledIn reports whether a call that has ended overlapped a period.
func (s *series) calledIn(from, to clock.Instant) bool {
	return slices.ContainsFunc(s.ended, func(end *history.Fact) bool { return end.Guest.Since <= to && from <= end.At })
}

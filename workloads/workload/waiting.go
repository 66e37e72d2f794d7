package workload

import (
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/history"
)

// The wait for missing values has two parts. They are in time if one of them turns up within each Times.Patience. After that
// they are overdue, and the wait goes on only to tell late from lost.
const (
	// leastWait outlasts the usual timeouts of 30 and 60 seconds. A longer settle time makes it longer.
	leastWait = 75 * time.Second
	// longestWait outlasts a redelivery after 15 minutes. Only a queue gets it, and only in a run that would otherwise fail.
	longestWait = 16 * time.Minute
)

// waiting is the state of that wait. It lasts over all attempts.
type waiting struct {
	healedAt   time.Duration
	awaited    map[string]bool // the values that were acknowledged by then, and have not been found
	progressAt time.Duration   // when one was last found
	idleSince  time.Duration   // the first complete read after that; 0 until there is one
	dueAt      time.Duration   // the next call that is planned after a complete read

	overdue    map[string]bool // the values that were missing when the patience ran out, and have not been found
	costBefore uint64          // of the run, when that first happened
	late       lateness
}

// lateness describes the overdue values that were found.
type lateness struct {
	values int
	last   time.Duration // after the faults
	gap    time.Duration // the longest time in which none was found
}

// Await is called when the faults are over. Each value that is acknowledged by now renews the wait when it is found. Later
// ones must not, since every attempt writes another.
func (s *State) Await(now time.Duration) {
	s.healedAt, s.awaited = now, map[string]bool{}
	for _, v := range s.acked {
		s.awaited[v] = true
	}
}

// Found notes the values that a call after the faults has returned.
func (s *State) Found(now time.Duration, values ...string) {
	for _, v := range values {
		if s.overdue[v] {
			delete(s.overdue, v)
			s.late.values, s.late.last = s.late.values+1, now-s.healedAt
			if s.idleSince > 0 {
				s.late.gap = max(s.late.gap, now-s.idleSince)
			}
		}
		if s.awaited[v] {
			delete(s.awaited, v)
			s.progressAt, s.idleSince = now, 0
		}
	}
}

// FoundAt returns when an awaited value was last found, or 0.
func (s *State) FoundAt() time.Duration { return s.progressAt }

// ProgressAt returns from when the time of the final read counts, or 0. A service that is working through a backlog has
// recovered, however long that takes, and so has one that answers each read.
func (s *State) ProgressAt() time.Duration { return max(s.progressAt, s.dueAt) }

// idle returns for how long the reads have found nothing new. It is called after each complete read.
func (s *State) idle(now time.Duration) time.Duration {
	if s.idleSince == 0 {
		s.idleSince = now
	}
	return now - s.idleSince
}

func (s *State) cost() uint64 {
	if s.Cost == nil {
		return 0
	}
	return s.Cost()
}

// overtime returns the pause before the next read, once values are overdue. It returns false if they count as lost.
func (r Run) overtime(idle time.Duration, missing []string) (pause time.Duration, goOn bool) {
	if len(missing) <= r.excused() || r.isOverwritten(missing) {
		return 0, false
	}
	if r.overdue == nil {
		r.overdue, r.costBefore = map[string]bool{}, r.cost()
	}
	for _, v := range missing {
		r.overdue[v] = true
	}
	if r.Kind == Queue && !r.Acks { // a longer pause could cost the connection, and the call that fails then would excuse a loss
		return r.Times.Patience, idle < r.Times.leastWait()
	}
	redelivers := r.Kind == Queue || r.Kind == Jobs
	costly := r.Rules.ShortRedelivery && r.cost() > 2*r.costBefore
	return max(r.Times.Patience, idle/8), redelivers && !costly && idle < longestWait || idle < r.Times.leastWait()
}

// isOverwritten reports whether one of a log's missing values has lost its offset to a later append. No wait can bring both back there.
func (s *State) isOverwritten(missing []string) bool {
	return !s.Rules.AwaitsOverwritten && slices.ContainsFunc(missing, func(v string) bool { return s.displaced[v] })
}

func (t Times) leastWait() time.Duration { return max(leastWait, 8*t.Patience) }

// Warnings says whether values came late, and which replicas were not compared.
func (r Run) Warnings() []history.Warning {
	all := r.lateValues()
	for _, refusal := range r.silent {
		all = append(all, refusal.warning())
	}
	return all
}

func (r Run) lateValues() []history.Warning {
	if r.late.values == 0 {
		return nil
	}
	one, several := "1 acknowledged value came late,", "%d acknowledged values came late, the last of them"
	if r.Kind == Jobs {
		one, several = "1 accepted job was done late,", "%d accepted jobs were done late, the last of them"
	}
	what := fmt.Sprintf(several, r.late.values)
	if r.late.values == 1 {
		what = one
	}
	gap := r.late.gap.Truncate(time.Second) + time.Second
	return []history.Warning{{
		Kind: history.ValuesLate,
		Message: fmt.Sprintf("%s %v after the faults were over; settle governs this, and allows %v without a new value",
			what, r.late.last.Round(time.Second), r.Times.Patience),
		Remedy: fmt.Sprintf("if that is soon enough, as with a timeout for redelivery, set settle to %v or more", 2*gap),
	}}
}

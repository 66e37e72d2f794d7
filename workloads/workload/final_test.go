package workload

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
)

// script implements Caller with a function that answers at once.
type script struct {
	run    Run
	answer func(Call) (Reply, error)
	hosts  []string
	now    time.Duration
}

func (s *script) Now() time.Duration { return s.now }

func (s *script) Sleep(d time.Duration, then func()) {
	s.now += d
	then()
}

func (s *script) Call(c Call, then func(Reply, error)) {
	c = s.run.Begin(c)
	r, err := s.answer(c)
	s.run.End(c, r, s.run.Outcome(c, r, err).Status)
	then(r, err)
}

// afterWrites returns a caller for the end of a run in which n writes were acknowledged, and their values.
func afterWrites(w Workload, n int) (s *script, values []string) {
	s = &script{now: time.Nanosecond, run: Run{Workload: w, Times: Times{Patience: 5 * time.Second}, State: &State{}}}
	for range n {
		c := s.run.Begin(Call{Name: w.Calls()[0]})
		s.run.End(c, Reply{}, history.OK)
		values = append(values, c.Value)
	}
	s.run.Await(0)
	return s, values
}

func (s *script) finish(t *testing.T) {
	t.Helper()
	ended := false
	s.run.Finish(s, s.hosts, func(_ Call, err error) {
		require.NoError(t, err)
		ended = true
	})
	require.True(t, ended)
}

func TestEachValueThatTurnsUpRenewsThePatience(t *testing.T) {
	s, values := afterWrites(Workload{Kind: Set}, 100)
	s.answer = func(Call) (Reply, error) { return Reply{Values: values[:min(int(s.now/time.Second), 100)]}, nil }
	s.finish(t)
	require.Empty(t, s.run.awaited)
}

func TestNoEntryIsLateWhoseOffsetAnotherHasTaken(t *testing.T) {
	waited := func(nextOffset int64, older bool) time.Duration {
		s, _ := afterWrites(Workload{Kind: Log}, 1) // at offset 0
		s.run.Rules.AwaitsOverwritten = older
		entries := map[int64]string{}
		s.answer = func(c Call) (Reply, error) {
			if c.Name == Append {
				entries[nextOffset] = c.Value
				return Reply{Offset: nextOffset}, nil
			}
			return Reply{Entries: entries}, nil
		}
		s.finish(t)
		return s.now.Truncate(time.Second)
	}
	require.Equal(t, 5*time.Second, waited(0, false), "it still gets the patience")
	require.GreaterOrEqual(t, waited(1, false), leastWait)
	require.GreaterOrEqual(t, waited(0, true), leastWait)
}

// queueOf answers as a queue that has the values, and shows them only when it says so.
func queueOf(values []string, shows func() bool) func(Call) (Reply, error) {
	return func(c Call) (r Reply, err error) {
		switch {
		case c.Name == Enqueue:
			values = append(values, c.Value)
		case c.Name == Dequeue && len(values) > 0 && shows():
			r.Value, values = values[0], values[1:]
		}
		return r, nil
	}
}

func TestADrainSurvivesEmptyPolls(t *testing.T) {
	s, values := afterWrites(Workload{Kind: Queue, Acks: true}, 200)
	polls := 0
	s.answer = queueOf(values, func() bool { polls++; return polls%7 == 0 })
	s.finish(t)
	require.Empty(t, s.run.missing())
	require.Empty(t, s.run.Warnings())
}

func TestLateIsNotLost(t *testing.T) {
	for _, delay := range []time.Duration{30 * time.Second, 15 * time.Minute} {
		s, values := afterWrites(Workload{Kind: Queue, Acks: true}, 3)
		s.answer = queueOf(values, func() bool { return s.now > delay })
		s.finish(t)
		require.Empty(t, s.run.missing())
		require.Len(t, s.run.Warnings(), 1)
		require.Regexp(t, "^4 acknowledged values came late.*settle", s.run.Warnings()[0].Message)
	}
}

func TestValuesThatComeInTimeGetNoWarning(t *testing.T) {
	s, values := afterWrites(Workload{Kind: Queue, Acks: true}, 3)
	s.answer = queueOf(values, func() bool { return s.now >= s.run.Times.Patience })
	s.finish(t)
	require.Empty(t, s.run.missing())
	require.Empty(t, s.run.Warnings())
}

func TestACostlyWaitEndsEarlyOnlyInOlderPlans(t *testing.T) {
	for older, want := range map[bool]time.Duration{true: leastWait, false: longestWait} {
		s, _ := afterWrites(Workload{Kind: Queue, Acks: true}, 3)
		s.answer, s.run.Cost = queueOf(nil, func() bool { return false }), func() uint64 { return uint64(s.now) }
		s.run.Rules.ShortRedelivery = older
		s.finish(t)
		require.InDelta(t, want, s.now, float64(want/7))
	}
}

func TestAValueThatADequeueMayHaveTakenIsNotAwaitedLonger(t *testing.T) {
	s, values := afterWrites(Workload{Kind: Queue}, 3)
	s.run.End(s.run.Begin(Call{Name: Dequeue}), Reply{}, history.Unknown)
	s.answer = queueOf(values[1:], func() bool { return true })
	s.finish(t)
	require.Less(t, s.now, 2*s.run.Times.Patience)
}

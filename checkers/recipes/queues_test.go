package recipes

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// element tells what happens to the elements of a queue:
//
//	A puts /queue 7       A puts /queue 7 rank 2      A puts /queue 7 refused, or unanswered
//	A takes /queue 7      A takes /queue 7 token 3    A takes /queue 7 clock 2
//	A finishes /queue 7   A waits /queue              for two seconds, and gets nothing
//	                      A loses /queue              the answer to a take
func (s *teller) element(op history.Op, w []string) {
	op.Path, op.Name, op.Kind = wire.Path(w[1]), w[1], history.Acquire
	switch w[0] {
	case "waits":
		h := s.log.Call(s.at, op)
		s.at = s.at.Add(2 * time.Second)
		s.log.Return(h, s.at, history.Fail, func(op *history.Op) { op.Text = GaveUp })
		return
	case "loses":
		s.did(op, history.Unknown)
		return
	case "puts":
		op.Kind, op.Name = history.Recipe, "put"
	case "finishes":
		op.Kind, op.Text = history.Release, "done"
	}
	status := history.OK
	op.Value = s.number(w[2])
	switch w = append(w, "", ""); w[3] {
	case "token":
		op.Token = s.number(w[4])
	case "rank", "clock":
		op.Version = s.number(w[4])
	case "refused":
		status = history.Fail
	case "unanswered":
		status = history.Unknown
	}
	s.did(op, status)
}

func TestAnElementIsGivenOnce(t *testing.T) {
	const twice, lost = "TAKE-ONCE: taken twice", "NO-LOSS: lost"
	judged(t, Once(), "A puts /q 1\n B takes /q 1")
	judged(t, Once(), "A puts /q 1\n B takes /q 1\n C takes /q 1", twice)
	judged(t, Once(), "A puts /q 1\n B takes /other 1\n C takes /q 1")

	judged(t, Once(), "A puts /q 1\n healed\n 10s\n B waits /q", lost)
	judged(t, Once(), "A puts /q 1\n healed\n B waits /q") // it may be on its way back from the dead
	judged(t, Once(), "A puts /q 1 refused\n healed\n 10s\n B waits /q")
	judged(t, Once(), "healed\n 10s\n B waits /q\n A puts /q 1")
	judged(t, Once(), "A puts /q 1\n C loses /q\n healed\n 10s\n B waits /q") // C may have it
	judged(t, Once(), "A puts /q 1\n A puts /q 2\n C loses /q\n healed\n 10s\n B waits /q", lost)
}

func TestAnElementIsKeptUntilItIsDone(t *testing.T) {
	const lost, after, owner = "DONE: lost", "DONE: given after it was done", "DONE-OWNER: done by who does not have it any more"
	judged(t, Kept(), "A puts /q 1\n B takes /q 1\n B finishes /q 1\n healed\n 10s\n A waits /q")
	judged(t, Kept(), "A puts /q 1\n B takes /q 1\n B dies\n healed\n 10s\n A waits /q", lost)
	judged(t, Kept(), "A puts /q 1\n healed\n 10s\n B takes /q 1\n A waits /q") // B is at it still
	judged(t, Kept(), "A puts /q 1\n B takes /q 1\n B dies\n C takes /q 1\n C finishes /q 1\n healed\n 10s\n A waits /q")
	judged(t, Kept(), "A puts /q 1\n B takes /q 1\n B finishes /q 1\n C takes /q 1", after)
	judged(t, Kept(), "A puts /q 1\n B takes /q 1\n C takes /q 1\n B finishes /q 1", owner)
	judged(t, Kept(), "A puts /q 1\n B takes /q 1 token 5\n C takes /q 1 token 4\n B finishes /q 1") // C was told late
	judged(t, Kept(), "A puts /q 1\n B takes /q 1\n C takes /q 1\n C finishes /q 1")
	judged(t, Kept(), "A puts /q 1\n B takes /q 1\n C takes /q 1\n B finishes /q 1\n B takes /q 1", owner, after)
	judged(t, Kept(), "A puts /q 1\n B takes /q 1 token 5\n C takes /q 1\n B finishes /q 1", owner) // without both tokens, time tells
	judged(t, Kept(), "A puts /q 1\n healed\n 10s\n A waits /q\n B takes /q 1", lost)               // B came later
}

func TestWhatWasPutFirstComesFirst(t *testing.T) {
	const order, invented = "QUEUE-FIFO: taken out of order", "NO-INVENTION: taken, and not put"
	judged(t, Order(), "A puts /q 1\n A puts /q 2\n B takes /q 1\n B takes /q 2")
	judged(t, Order(), "A puts /q 1\n A puts /q 2\n B takes /q 2\n B takes /q 1", order)
	judged(t, Order(), "A puts /q 1\n A puts /q 2\n A puts /q 3\n B takes /q 1\n B takes /q 3\n B takes /q 2", order)
	judged(t, Order(), "A puts /q 1 rank 2\n A puts /q 2 rank 1\n B takes /q 2\n B takes /q 1")
	judged(t, Order(), "A puts /q 1\n A puts /q 2\n C loses /q\n B takes /q 2 token 5\n B takes /q 1 token 6") // C had it for a moment
	judged(t, Order(), "A puts /q 1\n A puts /q 2\n C loses /q\n B takes /q 2\n B takes /q 1", order)
	judged(t, Order(), "C loses /q\n A puts /q 1\n A puts /q 2\n B takes /q 2 token 5\n B takes /q 1 token 6", order)
	judged(t, Order(), "A puts /q 1 unanswered\n A puts /q 2\n B takes /q 2\n B takes /q 1") // it may have come late

	judged(t, Order(), "B takes /q 1", invented)
	judged(t, Order(), "B takes /q 1\n A puts /q 1", invented)
	judged(t, Order(), "A puts /q 1 refused\n B takes /q 1", invented)
}

func TestWhatIsMostUrgentComesFirst(t *testing.T) {
	const passed = "PRIO: more urgent ones passed"
	story := "A puts /q 1 rank 5\n A puts /q 2 rank 3\n B takes /q 1\n B takes /q 2"
	judged(t, Priority(0), story, passed)
	judged(t, Priority(1), story)
	judged(t, Priority(0), "A puts /q 1 rank 5\n B takes /q 1\n A puts /q 2 rank 3\n B takes /q 2")
}

func TestNothingComesBeforeItIsDue(t *testing.T) {
	judged(t, Due(), "A puts /q 1 rank 500\n B takes /q 1 clock 500")
	judged(t, Due(), "A puts /q 1 rank 500\n B takes /q 1 clock 499", "DUE: too early")
}

// The order is judged in one pass, and that finds what a look at all pairs finds.
func TestTheOrderIsJudgedAsByAllPairs(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		n := rapid.IntRange(2, 8).Draw(t, "elements")
		var at []uint64
		for i := range 4 * n {
			at = append(at, uint64(i+1))
		}
		at = rapid.Permutation(at).Draw(t, "order")
		log := &history.Log{}
		for i := range 2 * n { // of each element, a put and a take
			from, to := min(at[2*i], at[2*i+1]), max(at[2*i], at[2*i+1])
			op := history.Op{
				Client: i + 1, Kind: history.Recipe, Name: "put", Path: "/q", Value: int64(i / 2), Status: history.OK,
				Call: from, Return: to, CallAt: clock.Instant(from), ReturnAt: clock.Instant(to),
			}
			if i%2 == 1 {
				op.Kind, op.Name = history.Acquire, "/q"
			}
			log.Add(op)
		}
		puts := func(i int) (put, take history.Op) { return log.Ops[2*i], log.Ops[2*i+1] }
		passed := false
		for i := range n {
			for j := range n {
				a, takeA := puts(i)
				b, takeB := puts(j)
				if takeA.Return < a.Call || takeB.Return < b.Call {
					continue // invented: that is another rule
				}
				passed = passed || a.Return < b.Call && takeB.Return < takeA.Call
			}
		}
		found := slices.ContainsFunc(Order().Check(log.Sorted()).Findings, func(f outcome.Finding) bool { return f.Rule == QueueOrderRule })
		require.Equal(t, passed, found)
	})
}

package aim_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/scenarios/internal/aim"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// idleClients returns two clients that do nothing in a run of ten seconds.
func idleClients() aim.Clients {
	return aim.Clients{Activity: aim.Activity{Step: second, Duration: 10 * second}, Count: 2, From: second / 2, Usual: 10 * second}
}

// every returns the times of an event that recurs until some time.
func every(period, until clock.Span) (times []clock.Span) {
	for at := period; at < until; at += period {
		times = append(times, at)
	}
	return times
}

func addClass(w *aim.Clients, name string, writes bool, client int, times ...clock.Span) {
	number := fmt.Sprint("#", len(w.Occasions)+1)
	w.Add(aim.Occasion{Event: fault.OnRequest, Class: name, Number: number, Writes: writes, Clients: []int{client}}, times)
}

func atAcquire(kind fault.Kind, at clock.Span) fault.Clause {
	return fault.Clause{Kind: kind, Who: fault.Client(1), At: at, For: second, On: fault.OnAcquire, Nth: 4}
}

func all(fault.Clause) bool { return true }

// aims returns one fault as 300 seeds aim it.
func aims(t *testing.T, w aim.Clients, c fault.Clause) (aimed []fault.Clause) {
	for seed := range uint64(300) {
		got := w.Aim([]fault.Clause{c}, all, seed)[0]
		require.NoError(t, got.Validate())
		require.Equal(t, c.Kind, got.Kind)
		require.Equal(t, c.For, got.For)
		aimed = append(aimed, got)
	}
	return aimed
}

func countRequests(faults []fault.Clause) map[string]int {
	counts := map[string]int{}
	for _, c := range faults {
		counts[c.Request]++
	}
	return counts
}

func TestWithoutLocksRareRequestsAreAsLikelyAsCommonOnes(t *testing.T) {
	w := idleClients()
	addClass(&w, "create:/setup", true, 1, second/2)
	addClass(&w, "getData:/common", false, 1, every(second/100, 10*second)...)
	addClass(&w, "delete:/rare", true, 1, 4*second)
	addClass(&w, "setData:/other", true, 2, every(second/10, 10*second)...)

	pauses := countRequests(aims(t, w, atAcquire(fault.Pause, 3*second)))
	assert.InDelta(t, 125, pauses["getData:/common"], 25)
	assert.InDelta(t, 125, pauses["#3"], 25)
	assert.InDelta(t, 50, pauses["#1"], 25, "the set-up")
	assert.Len(t, pauses, 3, "the requests of the other client are left to its own faults")

	kills := countRequests(aims(t, w, atAcquire(fault.Kill, 3*second)))
	assert.Greater(t, kills["#3"], 4*kills["getData:/common"])
}

func TestAFaultWaitsWhileItsEventStillComes(t *testing.T) {
	w := idleClients()
	w.Add(aim.Occasion{Event: fault.OnAcquire, Clients: []int{2}}, every(second, 6*second))
	for _, c := range aims(t, w, atAcquire(fault.Kill, 6*second)) {
		require.Equal(t, "at 2s on acquire 1 for 1s kill it", c.String())
	}
	w.SomeAreSpared = true
	assert.False(t, aims(t, w, atAcquire(fault.Kill, 6*second))[0].Waits(), "client 1 never acquires, and client 2 may be spared")
}

func TestOnlyOneFaultWaitsForTheOnlyElection(t *testing.T) {
	w := idleClients()
	w.Add(aim.Occasion{Event: fault.OnAcquire, Clients: []int{2}}, []clock.Span{second})
	addClass(&w, "setData:/work", true, 2, every(second, 10*second)...)
	aimed := w.Aim([]fault.Clause{atAcquire(fault.Kill, 2*second), atAcquire(fault.Pause, 3*second)}, all, 1)
	assert.Equal(t, "at 0s on acquire 1 for 1s kill it", aimed[0].String())
	assert.Equal(t, "at 3s on request [setData:/work] 1 for 1s pause it", aimed[1].String())
}

func TestAFaultComesBeforeOutagesThatStopAllWork(t *testing.T) {
	w := idleClients()
	addClass(&w, "setData:/work", true, 1, every(second, 10*second)...)
	cut := fault.Clause{Kind: fault.Cut, Who: fault.It(), At: second, For: 7 * second, On: fault.OnReply, Nth: 1}
	for cuts, want := range []clock.Span{5 * second, 5 * second, 5 * second, second} {
		aimed := w.Aim(append(slices.Repeat([]fault.Clause{cut}, cuts), atAcquire(fault.Kill, 5*second)), all, 1)
		assert.Equal(t, want, aimed[cuts].At, "after %d cuts", cuts)
	}
}

func TestAFaultAfterTheEndOfItsProgramComesEarlier(t *testing.T) {
	w, late := idleClients(), fault.Clause{Kind: fault.Kill, Who: fault.Client(1), At: 5 * second, For: second}
	assert.Equal(t, late, aims(t, w, late)[0])
	w.Ended = map[int]clock.Span{1: 2 * second}
	for _, c := range aims(t, w, late) {
		require.True(t, !c.Waits() && w.From <= c.At && c.At <= 2*second, c)
	}
	addClass(&w, "create:/result", true, 1, second)
	assert.Equal(t, "at 0s on request [#1] 1 for 1s kill it", aims(t, w, late)[0].String())
}

func TestAFaultOfALengthenedPlanStaysLate(t *testing.T) {
	for until, want := range map[clock.Span]string{
		70 * second: "at 40s on request [setData:/work] 1 for 1s kill it",
		9 * second:  "at 40s for 1s kill client 1",
	} {
		w := idleClients()
		w.Duration = 70 * second
		addClass(&w, "setData:/work", true, 1, every(second, until)...)
		assert.Equal(t, want, aims(t, w, atAcquire(fault.Kill, 40*second))[0].String())
	}
}

func TestFaultsSpareAStartThatTheTestProtects(t *testing.T) {
	w := idleClients()
	w.Earliest, w.From = 2*second, 2*second
	addClass(&w, "create:/setup", true, 1, second)
	addClass(&w, "delete:/rare", true, 1, 4*second)
	for _, c := range aims(t, w, atAcquire(fault.Kill, 3*second)) {
		require.Equal(t, "at 2s on request [#2] 1 for 1s kill it", c.String())
	}
}

func TestOnlyChosenFaultsOfClientsChange(t *testing.T) {
	faults := []fault.Clause{atAcquire(fault.Cut, second), {Kind: fault.Pause, Who: fault.Leader(), At: second, For: second}}
	isPause := func(c fault.Clause) bool { return c.Kind == fault.Pause }
	assert.Equal(t, faults, idleClients().Aim(faults, isPause, 1))
}

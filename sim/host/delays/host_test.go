package delays

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
)

type world struct {
	ledger  fault.Ledger
	session time.Duration
}

func (w world) Ledger() fault.Ledger                   { return w.ledger }
func (world) ArmedAt() clock.Instant                   { return 0 }
func (w world) SessionTimeouts(...int) []time.Duration { return []time.Duration{w.session} }

// delaysOf visits 200 points in turn, one each millisecond, and each only while the host wants more of it.
func delaysOf(t *testing.T, session time.Duration, faults ...string) held.Delays {
	h := &Host{Log: &history.Log{}, Key: rng.New(1), Process: 1}
	var clauses []fault.Clause
	for i, text := range faults {
		c, err := fault.Parse(text)
		require.NoError(t, err)
		clauses, h.Faults = append(clauses, c), append(h.Faults, i)
	}
	h.World = world{fault.NewLedger(clauses), session}
	silenced := map[Point]bool{}
	for i := range 10_000 {
		p, now := Point{Name: fmt.Sprint("point", i%200), Weight: OfUser}, clock.Instant(i)*clock.Instant(time.Millisecond)
		if silenced[p] || !h.Counts(now) {
			continue
		}
		d, more := h.Reach(p, now)
		if silenced[p] = !more; d.For > 0 {
			h.Begin(d, recorded.Thread{}, now)
		}
	}
	return held.DelaysOf(h.Log)
}

func TestNamedDelaysRepeatDrawnOnes(t *testing.T) {
	texts := func(delays held.Delays) (all []string) {
		for _, f := range delays {
			d := f.Guest.Delay
			all = append(all, fmt.Sprintf("at 1s slowthread client 1 by %v in %s visit %d", d.For, d.Point, d.Visit))
		}
		return all
	}
	named := texts(delaysOf(t, time.Second, "at 1s slowthread client 1 by 64ms to 25%"))
	require.Greater(t, len(named), 20)
	require.Equal(t, named, texts(delaysOf(t, time.Second, named...)))
}

func TestDelaysLeaveASessionItsTime(t *testing.T) {
	for session, limit := range map[time.Duration]time.Duration{time.Second: 250 * time.Millisecond, time.Minute: 500 * time.Millisecond} {
		all := delaysOf(t, session, "at 0s slowthread client 1 by 100ms to 100%")
		var most time.Duration
		for _, f := range all {
			most = max(most, all.Between(f.At, f.At.Add(time.Second)))
		}
		require.LessOrEqual(t, most, limit)
		require.Greater(t, most, limit/2)
	}
}

// crowd lets 50 threads come to one point at once, and returns the host.
func crowd(t *testing.T, seed uint64, narrow bool) *Host {
	c, err := fault.Parse("at 0s slowthread client 1 by 64ms to 100%")
	require.NoError(t, err)
	h := &Host{Log: &history.Log{}, Key: rng.New(seed), Process: 1, Faults: []int{0}, Narrow: narrow}
	h.World = world{fault.NewLedger([]fault.Clause{c}), time.Second}
	for range 50 {
		if d, _ := h.Reach(Point{Name: "write", Weight: OfUser, Own: true}, 0); d.For > 0 {
			h.Begin(d, recorded.Thread{}, 0)
		}
	}
	return h
}

func TestSomeDelaysHoldEveryThreadAtTheirPoint(t *testing.T) {
	all := 0
	for seed := range uint64(20) {
		h := crowd(t, seed, false)
		if len(h.Log.Facts) == 50 {
			all++
		}
		require.Equal(t, recorded.Points{"write": true}, h.Reached)
		require.LessOrEqual(t, len(crowd(t, seed, true).Log.Facts), octaves, "a stored plan has one delay in an octave at most")
	}
	require.InDelta(t, 10, all, 7)
}

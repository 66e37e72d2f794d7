package isolation

import (
	"slices"
	"testing"

	"github.com/zoobreak/zoobreak/history/listappend"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

func TestASessionMustSeeItsOwnAppends(t *testing.T) {
	h := parse("x+1", "> x=", "> x=1")
	r, err := CheckSessions(h, []string{"a", "a", "b"})
	require.NoError(t, err)
	require.Equal(t, "G-single-process", r.Violations(StrongSessionSnapshotIsolation)[0].String())
	require.True(t, r.Holds(Serializable))

	r, err = CheckSessions(h, []string{"a", "b", "a"})
	require.NoError(t, err)
	require.True(t, r.Holds(StrongSessionSerializable))
}

// hasOrder is bruteForce where a transaction's snapshot must have the commits of those that precede it. Done has the
// transaction that led to each state after the first.
func hasOrder(level Level, txns []listappend.Txn, precedes func(a, b int) bool, done []int, states []lists) bool {
	finished := true
	for i, t := range txns {
		if slices.Contains(done, i) || t.Status == listappend.Aborted {
			continue
		}
		finished = finished && t.Status != listappend.Committed
		oldest, ready := 0, true
		for k := range txns {
			if txns[k].Status == listappend.Committed && precedes(k, i) {
				oldest, ready = max(oldest, slices.Index(done, k)+1), ready && slices.Contains(done, k)
			}
		}
		next := append(slices.Clip(states), states[len(states)-1].after(t))
		if ready && fits(level, t, states[oldest:]) && hasOrder(level, txns, precedes, append(slices.Clip(done), i), next) {
			return true
		}
	}
	return finished
}

func TestStrongLevelsAgreeWithBruteForce(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		h := drawHistory(t)
		sessions := rapid.SliceOfN(rapid.SampledFrom([]string{"a", "b"}), len(h.Txns), len(h.Txns)).Draw(t, "sessions")
		for _, level := range StrongLevels() {
			r, err := Check(h)
			precedes := func(a, b int) bool { return h.Txns[a].End < h.Txns[b].Start }
			if level.OrdersSessions() {
				r, err = CheckSessions(h, sessions)
				precedes = func(a, b int) bool { return a < b && sessions[a] == sessions[b] }
			}
			require.NoError(t, err)
			want := hasOrder(level.unordered(), h.Txns, precedes, nil, []lists{{}})
			if want || level == StrongSessionSerializable || orderIsKnown(h) {
				require.Equal(t, want, r.Holds(level), "%s: %+v\n%+v", level, h.Txns, r.Anomalies)
			}
			requireCyclesFitTheirKinds(t, r)
		}
	})
}

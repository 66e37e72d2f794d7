package isolation

import (
	"maps"
	"slices"
	"testing"

	"github.com/zoobreak/zoobreak/history/listappend"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

type lists map[int][]int

func (l lists) after(t listappend.Txn) lists {
	next := maps.Clone(l)
	for _, s := range t.Steps {
		if s.Append {
			next[s.Key] = append(slices.Clip(next[s.Key]), s.Value)
		}
	}
	return next
}

// fits reports whether a transaction can commit after the last of the states, by the level's operational definition.
func fits(level Level, t listappend.Txn, states []lists) bool {
	latest := states[len(states)-1]
	sees := func(snapshot lists, i int) bool {
		s := t.Steps[i]
		return s.Append || t.Status != listappend.Committed || slices.Equal(s.List, snapshot.after(listappend.Txn{Steps: t.Steps[:i]})[s.Key])
	}
	if level != SnapshotIsolation {
		states = states[len(states)-1:]
	}
	return slices.ContainsFunc(states, func(snapshot lists) bool {
		for i, s := range t.Steps {
			if !sees(snapshot, i) || s.Append && len(snapshot[s.Key]) != len(latest[s.Key]) {
				return false
			}
		}
		return true
	})
}

// fitsReadCommitted lets each read see any earlier state, or the latest if its transaction has appended to the key.
func fitsReadCommitted(t listappend.Txn, states []lists) bool {
	for i, s := range t.Steps {
		from := states
		if slices.ContainsFunc(t.Steps[:i], func(o listappend.Step) bool { return o.Append && o.Key == s.Key }) {
			from = states[len(states)-1:]
		}
		if !s.Append && t.Status == listappend.Committed && !slices.ContainsFunc(from, func(l lists) bool {
			return slices.Equal(s.List, l.after(listappend.Txn{Steps: t.Steps[:i]})[s.Key])
		}) {
			return false
		}
	}
	return true
}

// bruteForce tries every order of commits, with and without each transaction of unknown outcome.
func bruteForce(level Level, left []listappend.Txn, states []lists) bool {
	if !slices.ContainsFunc(left, func(t listappend.Txn) bool { return t.Status == listappend.Committed }) {
		return true
	}
	for i, t := range left {
		early := level == StrictSerializable && slices.ContainsFunc(left, func(o listappend.Txn) bool { return o.Status == listappend.Committed && o.End < t.Start })
		ok := level == ReadCommitted && fitsReadCommitted(t, states) || level != ReadCommitted && fits(level, t, states)
		if t.Status != listappend.Aborted && !early && ok &&
			bruteForce(level, slices.Delete(slices.Clone(left), i, i+1), append(slices.Clip(states), states[len(states)-1].after(t))) {
			return true
		}
	}
	return false
}

// drawHistory draws transactions whose reads are mostly of some version of their key, so that all verdicts are common.
func drawHistory(t *rapid.T) *History {
	h, value := &History{}, 0
	for range rapid.IntRange(1, 6).Draw(t, "transactions") {
		txn := listappend.Txn{Status: rapid.SampledFrom([]listappend.Status{listappend.Committed, listappend.Committed, listappend.Committed, listappend.Committed, listappend.Committed, listappend.Unknown, listappend.Aborted}).Draw(t, "status")}
		txn.Start = rapid.Uint64Range(0, 6).Draw(t, "start")
		txn.End = txn.Start + rapid.Uint64Range(0, 6).Draw(t, "length")
		for range rapid.IntRange(1, 3).Draw(t, "steps") {
			value++
			txn.Steps = append(txn.Steps, listappend.Step{Append: rapid.Bool().Draw(t, "append"), Key: rapid.IntRange(0, 2).Draw(t, "key"), Value: value})
		}
		h.Txns = append(h.Txns, txn)
	}
	states := []lists{{}}
	for _, txn := range h.Txns {
		from := states[len(states)-1]
		if txn.Status == listappend.Committed || rapid.IntRange(0, 3).Draw(t, "applied") == 3 {
			states = append(states, from.after(txn))
		}
	}
	for _, txn := range h.Txns {
		drawReads(t, txn, states)
	}
	return h
}

func drawReads(t *rapid.T, txn listappend.Txn, states []lists) {
	snapshot := rapid.SampledFrom(states).Draw(t, "snapshot")
	for i := range txn.Steps {
		if txn.Steps[i].Append {
			continue
		}
		oddity := rapid.IntRange(0, 11).Draw(t, "oddity")
		if oddity >= 8 {
			snapshot = rapid.SampledFrom(states).Draw(t, "another snapshot")
		}
		list := snapshot[txn.Steps[i].Key]
		if own := slices.IndexFunc(list, func(v int) bool { return v >= txn.Steps[0].Value && v <= txn.Steps[len(txn.Steps)-1].Value }); own >= 0 {
			list = list[:own]
		}
		list = lists{txn.Steps[i].Key: list}.after(listappend.Txn{Steps: txn.Steps[:i]})[txn.Steps[i].Key]
		if oddity == 7 && len(list) > 0 {
			list = rapid.SliceOfN(rapid.SampledFrom(states[len(states)-1].after(txn).after(txn)[txn.Steps[i].Key]), 0, 3).Draw(t, "garbled")
		}
		txn.Steps[i].List = list
	}
}

// orderIsKnown reports whether each key has at most one transaction with an append that no read has seen.
func orderIsKnown(h *History) bool {
	seen, unseenBy := map[int]bool{}, map[int]int{}
	for _, t := range h.Txns {
		for _, s := range t.Steps {
			for _, v := range s.List {
				seen[v] = seen[v] || t.Status == listappend.Committed
			}
		}
	}
	for i, t := range h.Txns {
		for _, s := range t.Steps {
			if s.Append && t.Status != listappend.Aborted && !seen[s.Value] {
				if other, found := unseenBy[s.Key]; found && other != i {
					return false
				}
				unseenBy[s.Key] = i
			}
		}
	}
	return true
}

func TestAgreesWithBruteForce(t *testing.T) {
	strongest := map[Level]int{}
	defer func() { t.Log("histories by the strongest level that holds:", strongest) }()
	rapid.Check(t, func(t *rapid.T) {
		for range 10 {
			h := drawHistory(t)
			r, err := Check(h)
			require.NoError(t, err)
			require.Empty(t, r.Unfinished)
			strongest[r.Strongest()]++
			for _, level := range Levels() {
				want := bruteForce(level, h.Txns, []lists{{}})
				if want || level != SnapshotIsolation || orderIsKnown(h) {
					require.Equal(t, want, r.Holds(level), "%s: %+v\n%+v", level, h.Txns, r.Anomalies)
				}
			}
			requireCyclesFitTheirKinds(t, r)
		}
	})
}

func requireCyclesFitTheirKinds(t require.TestingT, r *Report) {
	for _, a := range r.Anomalies {
		if a.Edges == nil {
			continue
		}
		count, adjacent := map[Dependency]int{}, false
		for i, e := range a.Edges {
			count[e.Dependency]++
			adjacent = adjacent || e.Dependency == RW && a.Edges[(i+1)%len(a.Edges)].Dependency == RW
		}
		want := G0
		switch {
		case adjacent:
			want = G2Item
		case count[RW] > 1:
			want = GNonadjacent
		case count[RW] == 1:
			want = GSingle
		case count[WR] > 0:
			want = G1c
		}
		require.Equal(t, Type{Kind: want, RealTime: count[RealTime] > 0, Session: count[Session] > 0}, a.Type, a.Summary)
		require.Len(t, slices.Compact(slices.Sorted(slices.Values(a.Txns))), len(a.Edges))
	}
}

func TestACorrectModelIsNeverRejected(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		level := rapid.SampledFrom(Levels()).Draw(t, "level")
		h := generate(level, rapid.Uint64().Draw(t, "seed"), 200, rapid.IntRange(1, 8).Draw(t, "clients"),
			rapid.IntRange(1, 6).Draw(t, "keys"), rapid.IntRange(1, 30).Draw(t, "length"))
		r, err := Check(h)
		require.NoError(t, err)
		require.True(t, r.Holds(level), "%+v", r)
		requireCyclesFitTheirKinds(t, r)
	})
}

func TestAModelIsRejectedAtTheNextLevel(t *testing.T) {
	for _, level := range []Level{ReadCommitted, SnapshotIsolation, Serializable, StrictSerializable} {
		r, err := Check(generate(level, 1, 2000, 5, 4, 16))
		require.NoError(t, err)
		require.Equal(t, level, r.Strongest())
	}
}

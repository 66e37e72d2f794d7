package isolation

import (
	"strconv"
	"strings"
	"testing"

	"github.com/zoobreak/zoobreak/history/listappend"

	"github.com/stretchr/testify/require"
)

// parse reads transactions such as "x+1 y=2,3", which appends 1 to x and reads y. They are concurrent, except that ">" begins
// one after all before it. "!" marks one as aborted, and "?" as unknown.
func parse(txns ...string) *History {
	h, now := &History{}, uint64(0)
	h.Name = func(n int) string {
		if n >= 'a' {
			return string(rune(n))
		}
		return strconv.Itoa(n)
	}
	for _, text := range txns {
		t := listappend.Txn{Status: listappend.Committed}
		for _, word := range strings.Fields(text) {
			switch word {
			case ">":
				now++
			case "!":
				t.Status = listappend.Aborted
			case "?":
				t.Status = listappend.Unknown
			default:
				t.Steps = append(t.Steps, parseStep(word))
			}
		}
		t.Start, t.End = now, now
		h.Txns = append(h.Txns, t)
	}
	return h
}

func parseStep(word string) listappend.Step {
	s := listappend.Step{Append: word[1] == '+', Key: int(word[0])}
	for _, digit := range strings.ReplaceAll(word[2:], ",", "") {
		if s.Append {
			s.Value = int(digit - '0')
		} else {
			s.List = append(s.List, int(digit-'0'))
		}
	}
	return s
}

func TestEachAnomaly(t *testing.T) {
	for _, c := range []struct {
		txns      []string
		want      string
		strongest Level
	}{
		{[]string{"x+1", "> x=1 x+2 x=1,2"}, "", StrictSerializable},
		{[]string{"? x+1", "> x=", "> x=1"}, "", StrictSerializable},
		{[]string{"? x+1 y=7", "> x="}, "", StrictSerializable},
		{[]string{"! x+1", "> x+1", "> x=1"}, "", StrictSerializable},
		{[]string{"y+1", "x=1"}, "unwritten-value", ""},
		{[]string{"x+1", "x=1,1"}, "duplicate-value", ""},
		{[]string{"! x+1", "x+2", "x=1,2"}, "G1a", ""},
		{[]string{"x+1 x+2", "x=1"}, "G1b", ""},
		{[]string{"x+1", "x+2", "x=1", "x=2"}, "incompatible-order", ""},
		{[]string{"x+1 x+2", "x=2"}, "incompatible-order", ""},
		{[]string{"x+1 x="}, "internal", ""},
		{[]string{"x=1 x+1"}, "internal", ""},
		{[]string{"x+1 y+1", "x+2 y+2", "x=1,2 y=2,1"}, "G0", ""},
		{[]string{"x+1 y=1", "y+1 x=1"}, "G1c", ""},
		{[]string{"x+1 y+1", "x=1 y="}, "G-single", ReadCommitted},
		{[]string{"? x+1 y+1", "x=1 y="}, "G-single", ReadCommitted},
		{[]string{"x+1", "x= x=1"}, "G-single, internal (non-repeatable read)", ReadCommitted},
		{[]string{"x= x+1", "x= x+2"}, "lost-update, G2-item", ReadCommitted},
		{[]string{"x+1", "y+1", "x=1 y=", "x= y=1"}, "G-nonadjacent", ReadCommitted},
		{[]string{"x= y+1", "y= x+1"}, "G2-item", SnapshotIsolation},
		{[]string{"x+1", "> x="}, "G-single-realtime", Serializable},
		{[]string{"x+1", "> x+2", "x=2,1"}, "G0-realtime", Serializable},
		{[]string{"x=1", "> ? x+1"}, "G1c-realtime", Serializable},
		// The short cycle that snapshot isolation allows shares a transaction with a long one that it forbids.
		{[]string{"x= y+1 a=", "y= x+1 x+2", "a+1 b+1", "b=1 c+1", "c=1 y+2", "y=2,1"}, "G-single, G2-item", ReadCommitted},
	} {
		r, err := Check(parse(c.txns...))
		require.NoError(t, err)
		var names []string
		for _, a := range r.Anomalies {
			names = append(names, a.Type.String())
		}
		require.Equal(t, c.want, strings.Join(names, ", "), "%q", c.txns)
		require.Equal(t, c.strongest, r.Strongest(), "%q", c.txns)
	}
}

func TestEachEdgeHasASentence(t *testing.T) {
	r, err := Check(parse("x+1", "x=1 z+2", "x+2 y+1", "y=1 w+1", "> z+1", "z=1,2"))
	require.NoError(t, err)
	require.Equal(t, "G0-realtime", r.Anomalies[0].Type.String())
	require.Equal(t, []Edge{
		{WW, "z", "T2 appended 2 to key z after T1 appended 1: a read of it begins with [1 2]"},
		{RealTime, "", "T2 completed before T1 began"},
	}, r.Anomalies[0].Edges)

	r, err = Check(parse("x+1", "x=1 y=1", "x+2 y+1"))
	require.NoError(t, err)
	require.Equal(t, []int{1, 2}, r.Anomalies[0].Txns)
	require.Equal(t, []Edge{
		{RW, "x", "T1 read key x as [1], and missed T2's append of 2"},
		{WR, "y", "T1 read key y as [1], and saw T2's append of 1"},
	}, r.Anomalies[0].Edges)
}

func TestTheShortestCycleIsReported(t *testing.T) {
	r, err := Check(parse("a= c=1", "a+1 b+1", "b=1 c+1", "x= y=1", "x+1 y+1"))
	require.NoError(t, err)
	require.Equal(t, []int{3, 4}, r.Anomalies[0].Txns)
}

func TestASearchWithoutBudgetIsUndecided(t *testing.T) {
	r, err := (&checker{History: parse("x+1", "y+1", "x=1 y=", "x= y=1")}).run(func(int) int { return 0 })
	require.NoError(t, err)
	require.Empty(t, r.Anomalies)
	require.Contains(t, r.Undecided(SnapshotIsolation), Type{Kind: GNonadjacent})
	require.Equal(t, ReadCommitted, r.Strongest())
}

func TestARepeatedAppendIsRefused(t *testing.T) {
	_, err := Check(parse("x+1", "y+1", "? x+1"))
	require.Equal(t, &RepeatedAppendError{First: 0, Second: 2, Key: "x", Value: "1"}, err)
}

func TestCounts(t *testing.T) {
	r, err := Check(parse("x+1 x=1", "> x=1", "y=", "! y+1", "> x=1"))
	require.NoError(t, err)
	require.Equal(t, &Report{Committed: 4, Overlapped: 2, Reads: 4, Observed: 2}, r)
}

func TestWhatIsShortenedStillShowsTheAnomaly(t *testing.T) {
	h := parse("x+0", "x+1", "x+2 x+3 x+4 x+5 x+6 x+7 x+8 x+9", "a= b= c= d= x=0,1,2,3,4,5,6,7,8,9,1 e= f= g= h=")
	r, err := Check(h)
	require.NoError(t, err)
	a := r.Anomalies[0]
	require.Equal(t, "T1 read key x as [... 1 ... 4 5 6 7 8 9 1], which has 1 twice, but T2 appended it once", a.Summary)
	require.Equal(t, "read(x) = [... 4 5 6 7 8 9 1], and 8 more on other keys", h.Describe(h.Txns[a.Txns[0]], a.Keys...))
}

func TestALongTransactionIsNotCopiedForEachRead(t *testing.T) {
	const reads = 2000
	txn := listappend.Txn{Status: listappend.Committed}
	for i := range reads {
		txn.Steps = append(txn.Steps, listappend.Step{}, listappend.Step{Append: true, Value: i})
	}
	allocations := testing.AllocsPerRun(1, func() {
		r, err := Check(&History{Txns: []listappend.Txn{txn}})
		require.NoError(t, err)
		require.Equal(t, Internal, r.Anomalies[0].Kind)
	})
	require.Less(t, int(allocations), 3*reads)
}

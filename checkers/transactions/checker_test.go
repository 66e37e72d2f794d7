package transactions

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/isolation"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/opname"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
)

func txn(name string, call, ret uint64, status history.Status, result string, steps ...Step) history.Op {
	args, _ := history.ToJSON(steps)
	return history.Op{Client: 1, Kind: history.Operation, Name: name, Call: call, Return: ret, Status: status, Args: args, Result: history.JSON(result)}
}

func TestVerdictsOfRuns(t *testing.T) {
	read := Step{Op: Read, Key: 1}
	write := func(call, ret uint64, status history.Status, value int) history.Op {
		return txn(opname.Txn, call, ret, status, "[]", Step{Op: Append, Key: 1, Value: value}, Step{Op: Sleep, Millis: 1})
	}
	final := func(result string) history.Op { return txn(opname.FinalTxn, 10, 11, history.OK, result, read) }
	first, second, probe := write(1, 3, history.OK, 1), write(2, 4, history.OK, 2), history.Op{Kind: history.Probe, Call: 9, Return: 12, Status: history.OK}
	for name, c := range map[string]struct {
		ops     []history.Op
		verdict outcome.Verdict
		says    string
	}{
		"correct":           {[]history.Op{first, second, probe, final("[[2,1]]")}, outcome.Pass, ""},
		"lost":              {[]history.Op{first, second, probe, final("[[2]]")}, outcome.Fail, "lost-append"},
		"not recovered":     {[]history.Op{first, second, final("[[2]]")}, outcome.Pass, ""},
		"aborted, yet read": {[]history.Op{first, write(2, 4, history.Fail, 2), probe, final("[[1,2]]")}, outcome.Fail, "G1a"},
		"unknown, and read": {[]history.Op{first, second, write(5, 6, history.Unknown, 3), probe, final("[[1,2,3]]")}, outcome.Pass, ""},
		"no overlap":        {[]history.Op{first, write(4, 5, history.OK, 2), probe, final("[[1,2]]")}, outcome.Unknown, "no two committed transactions overlapped"},
		"empty reads":       {[]history.Op{first, second, probe, final("[[]]")}, outcome.Unknown, "every read returned an empty list"},
		"no commit":         {[]history.Op{write(1, 2, history.Fail, 1)}, outcome.Unknown, "no transaction committed"},
		"too few lists":     {[]history.Op{first, final("[]")}, outcome.Unknown, "1 reads and 0 results"},
	} {
		got := Checker(isolation.Serializable).Check(&history.Log{Ops: c.ops})
		require.Equal(t, c.verdict, got.Verdict, "%s: %+v", name, got)
		if c.verdict == outcome.Fail {
			require.Equal(t, c.says, got.Findings[0].Rule, name)
		} else {
			require.Contains(t, got.Reason, c.says, name)
		}
	}
}

func TestAKeyKeepsItsTableAndIsReplaced(t *testing.T) {
	for seed := range uint64(20) {
		key := rng.New(seed)
		s := Source{Shape: DrawShape(key)}
		require.NoError(t, s.Shape.Validate())
		tables, appends := map[int]int{1: 1}, map[int]int{}
		for range 300 {
			for _, step := range s.Draw(func(n int) int { key = key.Int(0); return int(key.Below(uint64(n))) }) {
				if step.Op == Append {
					appends[step.Key]++
					require.LessOrEqual(t, appends[step.Key], s.Shape.AppendsPerKey)
				}
				if table, known := tables[step.Key]; known {
					require.Equal(t, table, step.Table)
				}
				tables[step.Key] = step.Table
			}
		}
		require.Greater(t, len(appends), s.Shape.Keys)
	}
}

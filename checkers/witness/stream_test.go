package witness_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/witness"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// calls is a log's calls alone.
func calls(l *history.Log) *history.Log {
	return &history.Log{Ops: slices.DeleteFunc(slices.Clone(l.Ops), func(op history.Op) bool { return op.Kind != history.Call })}
}

func each(l *history.Log) func(yield func(*history.Op) bool) {
	return func(yield func(*history.Op) bool) {
		for i := range l.Ops {
			if !yield(&l.Ops[i]) {
				return
			}
		}
	}
}

// A stream that keeps enough says what is said of the whole log.
func TestAStreamIsJudgedLikeALog(t *testing.T) {
	cfg := witness.Config{SessionTimeout: timeout}
	bugs, found := []string{""}, 0
	for _, m := range mutants {
		bugs = append(bugs, m.bug)
	}
	for seed, bug := range bugs {
		l := calls(newReference(uint64(seed), bug).run(200))
		want, got := witness.New(cfg).Check(l), witness.Stream(cfg, len(l.Ops), each(l))
		require.Equal(t, want.Findings, got.Findings, bug)
		require.Equal(t, want.Examined, got.Examined, bug)
		found += len(got.Findings)
	}
	require.Positive(t, found)
}

func TestAStreamForgets(t *testing.T) {
	l := busy(20_000)
	c := witness.Stream(witness.Config{}, 200, each(l))
	require.Equal(t, outcome.Pass, c.Verdict, "%s %v", c.Reason, c.Findings)
	require.Equal(t, witness.New(witness.Config{}).Check(l).Examined, c.Examined)

	late := l.Ops[5000]
	last := l.Ops[len(l.Ops)-1]
	late.Client, late.Session, late.Call, late.Return = 99, 99, last.Return+1, last.Return+2
	l.Ops = append(l.Ops, late)
	c = witness.Stream(witness.Config{}, 200, each(l))
	require.Equal(t, outcome.Unknown, c.Verdict)
	require.Contains(t, c.Reason, "comes too late in the stream to be checked")
}

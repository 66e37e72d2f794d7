package declared_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/checkers/declared"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/warnings"
)

func TestWhichUntestedPropertiesLeaveNoVerdict(t *testing.T) {
	for name, c := range map[string]struct {
		property recorded.Property
		want     warnings.Result
	}{
		"no dead letters":     {recorded.Property{Empty: 5, Blank: 1}, warnings.Note},
		"a similar path":      {recorded.Property{Empty: 5, Similar: "/masters"}, warnings.NoVerdict},
		"nothing is written":  {recorded.Property{Empty: 5, Blank: 5}, warnings.NoVerdict},
		"it is never judged":  {recorded.Property{}, warnings.NoVerdict},
		"some runs judged it": {recorded.Property{Judged: 1, EndedFalse: 1}, warnings.Note},
	} {
		c.property.Kind = recorded.Always
		w := declared.Untested(&recorded.Recipes{Properties: &[]recorded.Property{c.property}})[0]
		assert.Equal(t, c.want, warnings.ResultOf(w.Kind), name)
		assert.True(t, declared.IsUntested(w), name)
	}
}

func TestWhichAcquisitionsHadNoRival(t *testing.T) {
	op := func(kind history.Kind, client int, lock string) history.Op {
		return history.Op{Kind: kind, Client: client, Name: lock, Status: history.OK}
	}
	first, release := op(history.Acquire, 1, "/a"), op(history.Release, 1, "/a")
	for name, c := range map[string]struct {
		ops  []history.Op
		want int
	}{
		"one client":     {[]history.Op{first, release, first}, 2},
		"a lock of each": {[]history.Op{first, op(history.Acquire, 2, "/b")}, 2},
		"two clients":    {[]history.Op{first, release, op(history.Acquire, 2, "/a")}, 0},
		"two threads":    {[]history.Op{first, first}, 0},
	} {
		assert.Equal(t, c.want, declared.Count(&history.Log{Ops: c.ops}).Unrivaled, name)
	}
}

func TestARestartedHolderIsNotItsOwnRival(t *testing.T) {
	acquire := func(seq uint64) history.Op {
		return history.Op{Kind: history.Acquire, Client: 1, Name: "/a", Status: history.OK, Call: seq, Return: seq + 1}
	}
	unrivaled := func(restarted int) int {
		start := history.Fact{Kind: history.ClientStarted, Client: restarted, Seq: 5}
		return declared.Count(&history.Log{Ops: []history.Op{acquire(1), acquire(10)}, Facts: []history.Fact{start}}).Unrivaled
	}
	assert.Equal(t, 2, unrivaled(1))
	assert.Zero(t, unrivaled(2), "two threads of one life")
}

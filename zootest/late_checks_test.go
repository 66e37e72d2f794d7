package zootest

import (
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func assertsLate(t *testing.T) {
	violations := 0
	Hunt(t, World{Clients: 1}, func(p *Process) {
		violations++
		keepsJob(p)
	})
	if violations > 0 {
		t.Error("it has counted a violation")
	}
}

func assertsLateWithTestify(t *testing.T) {
	var violations atomic.Int32
	program := func(p *Process) {
		violations.Add(1)
		keepsJob(p)
	}
	Hunt(t, World{Clients: 1}, program)
	assert.Zero(t, violations.Load())
}

func assertsSomethingElseLate(t *testing.T) {
	starts, limit := 0, 3
	assert.Zero(t, starts)
	Hunt(t, World{Clients: 1}, func(p *Process) {
		starts += limit
		keepsJob(p)
	})
	assert.Equal(t, 3, limit)
	if limit != 3 {
		t.Errorf("after %d starts", starts)
	}
}

func init() {
	victims = append(victims,
		testing.InternalTest{Name: "AssertsLate", F: assertsLate},
		testing.InternalTest{Name: "AssertsLateWithTestify", F: assertsLateWithTestify},
		testing.InternalTest{Name: "AssertsSomethingElseLate", F: assertsSomethingElseLate},
	)
}

func TestAnAssertionAfterHuntHasSeenNothing(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"AssertsLate", "AssertsLateWithTestify"} {
		passed, output := victim(t, t.TempDir(), "^"+name+"$", "-zoobreak.no-faults")
		require.False(t, passed, output)
		require.Regexp(t, `no verdict: the code after Hunt fails on what the runs have changed.*late_checks_test.go:\d+`, output)
	}
	passed, output := victim(t, t.TempDir(), "^AssertsSomethingElseLate$", "-zoobreak.no-faults")
	require.True(t, passed, output)
}

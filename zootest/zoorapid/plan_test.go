package zoorapid_test

import (
	"flag"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/zootest/zoorapid"
)

// The servers keep their promises under every plan. Only make long draws new plans on each run, so that
// a change is not blamed for an older bug.
func TestServersUnderPlansOfRapid(t *testing.T) {
	if seed := flag.Lookup("rapid.seed").Value; seed.String() == "0" && !slowtest.Long() {
		require.NoError(t, seed.Set("1"))
		t.Cleanup(func() { require.NoError(t, seed.Set("0")) })
	}
	s := scenarios.Servers()
	rapid.Check(t, func(t *rapid.T) {
		p := zoorapid.Plan(s).Draw(t, "plan")
		if out, _ := scenarios.Run(s, p, scenarios.Options{}); out.Verdict == outcome.Fail {
			t.Fatalf("%v", out.Findings()[0].Message)
		}
	})
}

// What a property does not need, rapid takes away: here all but one fault, and that at its earliest.
func TestPlansShrink(t *testing.T) {
	s := scenarios.Servers()
	var last *scenarios.Plan
	fails := func(t *rapid.T) {
		p := zoorapid.Plan(s).Draw(t, "plan")
		for _, c := range p.Faults {
			if c.Kind == fault.Kill {
				last = p
				t.Fatal("somebody is killed")
			}
		}
	}
	require.NoError(t, flag.Set("rapid.nofailfile", "true"))
	failed := &quiet{TB: t}
	rapid.Check(failed, fails)
	require.True(t, failed.failed)
	require.Len(t, last.Faults, 1)
	require.Empty(t, last.Ops)
	require.EqualValues(t, s.Faults.From, last.Faults[0].At)
}

// quiet is a test that may fail.
type quiet struct {
	testing.TB
	failed bool
}

func (q *quiet) Name() string          { return "quiet" }
func (q *quiet) Helper()               {}
func (q *quiet) Log(...any)            {}
func (q *quiet) Logf(string, ...any)   {}
func (q *quiet) Error(...any)          { q.failed = true }
func (q *quiet) Errorf(string, ...any) { q.failed = true }
func (q *quiet) Fatal(...any)          { q.failed = true }
func (q *quiet) Fatalf(string, ...any) { q.failed = true }
func (q *quiet) Fail()                 { q.failed = true }
func (q *quiet) FailNow()              { q.failed = true }
func (q *quiet) Failed() bool          { return q.failed }

package properties

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// neverFalls remembers the highest value in a variable.
func neverFalls() func(*Tree) error {
	highest := ""
	return func(t *Tree) error {
		if t.Get("/n").Data() < highest {
			return errors.New("it fell")
		}
		highest = t.Get("/n").Data()
		return nil
	}
}

func isNotThree(t *Tree) error {
	if t.Get("/n").Data() == "3" {
		return errors.New("it is 3")
	}
	return nil
}

func counting(values ...string) *run {
	r := newRun()
	for i, v := range values {
		r.commit(11+5*i, "/n="+v)
	}
	return r
}

func TestAnInvariantThatRemembersAnEarlierRun(t *testing.T) {
	set := Set{OfTree: []Property{New(recorded.Always, "rises", neverFalls())}}
	check := set.Checkers()[0].Check
	require.Equal(t, outcome.Pass, check(&counting("1", "2").log).Verdict)
	require.Nil(t, set.Stateful())
	check(&counting("1", "2").log)
	require.ErrorContains(t, set.Stateful(), `the property "rises" keeps state`)
	set.Forget()
	require.Nil(t, set.Stateful())
}

func TestAConditionThatRemembersItsOwnRun(t *testing.T) {
	rises := neverFalls()
	calls := 0
	tires := func(t *Tree) error {
		if calls++; calls > 3 {
			return errors.New("enough")
		}
		return rises(t)
	}
	set := Set{OfTree: []Property{New(recorded.Eventually, "tires", tires)}}
	set.Checkers()[1].Check(counting("1", "2", "3").await(t, set))
	require.ErrorContains(t, set.Stateful(), `the property "tires" keeps state`)
}

func TestATrueFailureIsNotPutDownToState(t *testing.T) {
	for i, kind := range []recorded.PropertyKind{recorded.Always, recorded.Eventually} {
		set := Set{OfTree: []Property{New(kind, "p", isNotThree)}}
		check := set.Checkers()[i].Check
		require.Equal(t, outcome.Pass, check(counting("1", "2", "4").await(t, set)).Verdict)
		for range 2 {
			require.Equal(t, outcome.Fail, check(counting("1", "3").await(t, set)).Verdict)
		}
		require.Nil(t, set.Stateful())
	}
}

func TestTwoVerdictsOnOneDigestBlameTheProperty(t *testing.T) {
	failed := &outcome.Outcome{Digest: "a", Verdict: outcome.Fail, Checks: []outcome.Check{counting("3").always(isNotThree)}}
	require.ErrorContains(t, StateBetween(failed, &outcome.Outcome{Digest: "a", Verdict: outcome.Pass}), "keeps state")
	require.NoError(t, StateBetween(failed, &outcome.Outcome{Digest: "b", Verdict: outcome.Pass}), "the runs differ")
	require.NoError(t, StateBetween(failed, failed))
}

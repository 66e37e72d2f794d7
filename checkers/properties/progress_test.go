package properties

import (
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// The faults end at 10 s. Conditions have 60 s, and recovery takes 10 s.
var usualWait = NewWait(second(10), 4*time.Second, time.Minute, 0)

func (r *run) fact(at int, kind history.FactKind) *run {
	r.log.Fact(history.Fact{Kind: kind, At: second(at), Client: 1, Fault: &history.Fault{Kind: "cut"}})
	return r
}

func (r *run) states(at int, kind history.FactKind, holds bool) *run {
	s := &recorded.Statement{Name: "p", ID: "7", Limit: 2 * time.Second, Holds: holds}
	r.log.Fact(history.Fact{Kind: kind, At: second(at), Client: 1, Guest: &history.Guest{Statement: s}})
	return r
}

func (r *run) is(at int, holds bool) *run { return r.states(at, factkind.DeclaredEventually, holds) }
func (r *run) due(at int) *run            { return r.states(at, factkind.DeclaredWithin, false) }
func (r *run) happened(at int) *run       { return r.states(at, factkind.DeclaredHappened, false) }
func (r *run) cut(from, to int) *run      { return r.fact(from, history.FaultOn).fact(to, history.FaultOff) }

// await does what the runner does, and returns the history up to the end of the wait.
func (r *run) await(t *testing.T, set Set) *history.Log {
	log, now, future := &history.Log{Ops: r.log.Ops}, usualWait.Since, r.log.Facts
	for left := usualWait.Stay; left > 0; left = set.Remaining(log, usualWait, now) {
		for now = now.Add(left); len(future) > 0 && future[0].At <= now; future = future[1:] {
			log.Fact(future[0])
		}
		require.Less(t, now, second(100), "the wait must end")
	}
	log.Fact(history.Fact{Kind: factkind.PropertiesAwaited, At: now, Guest: &history.Guest{Wait: &usualWait}})
	return log
}

type progressCase struct {
	run     *run
	verdict outcome.Verdict
	says    string
}

func checkCases(t *testing.T, set Set, checker int, cases map[string]progressCase) {
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			k := set.Checkers()[checker]
			require.Equal(t, outcome.Vacuous, k.Check(&c.run.log).Verdict, "a run that has not waited judges nothing")
			got := k.Check(c.run.await(t, set))
			require.Equal(t, c.verdict, got.Verdict, "%+v", got)
			if c.says != "" {
				require.Contains(t, got.Findings[0].Message, c.says)
			}
		})
	}
}

func TestStatedConditions(t *testing.T) {
	flapping := newRun()
	for at := 0; at < 200; at += 6 {
		flapping.is(at, false).is(at+1, true)
	}
	checkCases(t, Set{}, 1, map[string]progressCase{
		"true from the start": {newRun().is(1, true), outcome.Pass, ""},
		"true just in time":   {newRun().is(1, false).is(69, true), outcome.Pass, ""},
		"one relapse":         {newRun().is(1, true).is(14, false).is(15, true), outcome.Pass, ""},
		"never true":          {newRun().is(1, false), outcome.Fail, "after 1m0s without faults: it became false for client A at 1.0"},
		"true only at first":  {newRun().is(1, true).is(19, false), outcome.Fail, "does not hold"},
		"flapping":            {flapping, outcome.Fail, "does not stay true for 10s"},
		"killed":              {newRun().is(1, false).fact(2, history.ClientStopped), outcome.Vacuous, ""},
		"false after a kill":  {newRun().is(1, true).fact(2, history.ClientStopped).is(3, false), outcome.Fail, "at 3.0"},
	})
}

func TestAWaitForCallsChangesNoCondition(t *testing.T) {
	verdict := func(r *run, decided int) outcome.Verdict {
		wait := usualWait
		wait.Decided = second(decided)
		require.Zero(t, Set{}.Remaining(&r.log, wait, second(90)))
		r.log.Fact(history.Fact{Kind: factkind.PropertiesAwaited, At: second(90), Guest: &history.Guest{Wait: &wait}})
		return Set{}.Checkers()[1].Check(&r.log).Verdict
	}
	require.Equal(t, outcome.Pass, verdict(newRun().is(1, true).is(84, false).is(85, true), 20), "a late relapse")
	require.Equal(t, outcome.Fail, verdict(newRun().is(1, false).is(75, true), 70), "true too late")
}

func TestConditionsOfTheTree(t *testing.T) {
	drained := func(t *Tree) error {
		if left := t.Glob("/q/*"); len(left) > 0 {
			return errors.New(left[0].Name() + " is left")
		}
		return nil
	}
	checkCases(t, Set{OfTree: []Property{New(recorded.Eventually, "p", drained)}}, 1, map[string]progressCase{
		"during the faults": {newRun().commit(1, "/q/a=").commit(2, "/q/a"), outcome.Pass, ""},
		"after them":        {newRun().commit(1, "/q/a=").commit(40, "/q/a"), outcome.Pass, ""},
		"never":             {newRun().commit(1, "/q/a="), outcome.Fail, "a is left"},
		"only at first":     {newRun().commit(15, "/q/b="), outcome.Fail, "b is left"},
		"another path":      {newRun().commit(1, "/queue/a="), outcome.Vacuous, ""},
	})
}

func TestDeadlines(t *testing.T) {
	backedOff := newRun().due(1).fact(2, history.FaultOn).fact(2, history.BackoffBegan).fact(3, history.FaultOff).fact(8, history.BackoffEnded)
	lostHandshake := newRun().due(1).cut(2, 3)
	call := lostHandshake.log.Call(second(2), history.Op{Client: 1, Kind: history.Wire, Name: history.Handshake})
	lostHandshake.log.Return(call, second(29), history.Unknown, nil)
	checkCases(t, Set{}, 2, map[string]progressCase{
		"at the limit":            {newRun().due(1).happened(3), outcome.Pass, ""},
		"before it was due":       {newRun().happened(1).due(2), outcome.Pass, ""},
		"late":                    {newRun().due(1).happened(4), outcome.Fail, "happened only at 4.0"},
		"a retry gains no time":   {newRun().due(1).due(3).happened(4), outcome.Fail, "stated at 1.0"},
		"never":                   {newRun().due(9).cut(9, 10), outcome.Fail, "has not happened by 23.0"},
		"never due":               {newRun().happened(1), outcome.Vacuous, ""},
		"the clock starts again":  {newRun().due(1).cut(2, 3).happened(15), outcome.Pass, ""},
		"late after the recovery": {newRun().due(1).cut(2, 3).happened(16), outcome.Fail, "happened only at 16.0"},
		"missed before the fault": {newRun().due(1).cut(4, 5).happened(6), outcome.Fail, "happened only at 6.0"},
		"TCP backs off":           {backedOff.happened(20), outcome.Pass, ""},
		"a handshake is lost":     {lostHandshake.happened(30), outcome.Pass, ""},
	})
}

func TestTheFiguresOfADeadline(t *testing.T) {
	c := Set{}.Checkers()[2].Check(newRun().due(1).cut(2, 3).happened(6).due(7).await(t, Set{}))
	want := recorded.Property{Kind: recorded.Within, Name: "p", Judged: 1, Reused: 1, Longest: time.Second, Elapsed: 5 * time.Second}
	require.Equal(t, []recorded.Property{want}, c.Properties)
}

func TestAMissedDeadlineCitesTheNodeOfItsID(t *testing.T) {
	log := newRun().commit(1, "/tasks/7=open", "/tasks/17=open").due(1).commit(2, "/tasks/7=taken").await(t, Set{})
	var cited []string
	for _, position := range (Set{}).Checkers()[2].Check(log).Findings[0].Evidence {
		if f := log.Facts[position-1]; f.Kind == history.NodeChanged {
			cited = append(cited, string(f.Path)+"="+f.Guest.Data)
		}
	}
	require.Equal(t, []string{"/tasks/7=taken"}, cited)
}

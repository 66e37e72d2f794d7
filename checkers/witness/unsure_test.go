package witness_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/witness"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// verdict is a history, and whether it has no explanation.
type verdict struct {
	log   *history.Log
	wrong bool
}

func requireVerdicts(t *testing.T, cases map[string]verdict) {
	for name, c := range cases {
		got := witness.New(witness.Config{}).Check(c.log)
		require.Equal(t, pick(c.wrong, outcome.Fail, outcome.Pass), got.Verdict, "%s: %s %v", name, got.Reason, got.Findings)
	}
}

// A write of unknown outcome excuses what it can have done, and nothing else.
func TestWhatALostWriteExplains(t *testing.T) {
	lost := func(client int, text string) told {
		return told{client: client, op: "set", path: "/a", text: text, version: -1}
	}
	reads := func(text string, version int64, zxid wire.Zxid) told {
		return told{client: 2, op: "get", path: "/a", text: text, version: version, zxid: zxid}
	}
	counts := told{client: 2, op: "exists", path: "/a", text: "true", version: 1, zxid: 2}
	finds := func(path wire.Path) *history.Log {
		return detailed(tell(told{client: 1, op: "create", path: "/a"}, told{client: 2, op: "exists", path: path, text: "true", zxid: 1}), 0, history.Detail{Mode: "persistent"})
	}
	requireVerdicts(t, map[string]verdict{
		"its data":                            {tell(made, lost(3, "y"), reads("y", 1, 2)), false},
		"not the old data at a new version":   {tell(made, lost(3, "y"), reads("x", 1, 2)), true},
		"which of two came first shows later": {tell(made, lost(3, "y"), lost(4, "z"), counts, reads("y", 2, 3)), false},
		"and then it is used up":              {tell(made, lost(3, "y"), lost(4, "z"), lost(5, "w"), counts, reads("y", 2, 3), reads("y", 3, 4)), true},
		"the node that it names":              {finds("/a"), false},
		"none with a number behind that":      {finds("/a0000000000"), true},
	})
}

// By the word of clients alone a parent may go without a call, as a container does, but not over a child that stays.
func TestWhatMayGoUnseen(t *testing.T) {
	child := told{client: 1, op: "create", path: "/a/x", zxid: 2}
	gone := told{client: 1, op: "exists", path: "/a", text: "false", zxid: 5}
	requireVerdicts(t, map[string]verdict{
		"the child stays":        {tell(made, child, gone), true},
		"the child may have too": {tell(made, child, told{client: 2, op: "delete", path: "/a/x", version: -1}, gone), false},
	})
}

// What all servers took from their disks is in no report; and what was refused has nothing to persist.
func TestAnAnswerWithoutATransaction(t *testing.T) {
	first := wrote(1, 1, 1, "create")
	requireVerdicts(t, map[string]verdict{
		"nobody has it":     {applied(tell(made, raised), first), true},
		"it came from disk": {applied(tell(made, raised), first, history.Fact{Kind: history.Restored, Zxid: 2}), false},
		"it was a refusal":  {applied(tell(made, told{client: 1, op: "create", path: "/a", zxid: 2, code: wire.NodeExists}), first), false},
	})
}

func TestTheStatOfEveryKindOfReadIsJudged(t *testing.T) {
	for op, text := range map[string]string{"get": "x", "exists": "true", "children": ""} {
		with := func(czxid wire.Zxid) *history.Log {
			l := detailed(tell(made, told{client: 2, op: op, path: "/a", text: text, zxid: 1}), 0, history.Detail{Mode: "persistent", Stat: history.Stat{Czxid: 1, Mzxid: 1, Pzxid: 1, DataLength: 1}})
			return detailed(l, 1, history.Detail{Stat: history.Stat{Czxid: czxid, Mzxid: 1, Pzxid: 1, DataLength: 1}})
		}
		requireVerdicts(t, map[string]verdict{op: {with(1), false}, op + " of another czxid": {with(7), true}})
	}
}

// A client that only waits gets no answer that shows the change. It must be told all the same, when there has been time for it.
func TestWhoOnlyWaitsIsToldInTheEnd(t *testing.T) {
	stays := told{client: 2, op: "addwatch", path: "/a", zxid: 1}
	for name, c := range map[string]struct {
		calls  []told
		behind time.Duration
		wrong  bool
	}{
		"never told":                       {[]told{watched, waits, raised}, 5 * time.Second, true},
		"its time is not over":             {[]told{watched, waits, raised}, 9 * time.Second, false},
		"nobody has said how long that is": {[]told{watched, waits, raised}, 0, false},
		"never told by a watch that stays": {[]told{stays, waits, raised}, 5 * time.Second, true},
		"told, and it waits for more":      {[]told{stays, waits, raised, hears, waits}, 5 * time.Second, false},
		"such a watch misses what is away": {[]told{stays, waits, away, raised, back}, 5 * time.Second, false},
		"another makes up for it":          {[]told{watched, waits, away, raised, back}, 5 * time.Second, true},
	} {
		l := applied(tell(append([]told{back, made}, c.calls...)...), wrote(1, 1, 1, "create"), wrote(2, 1, 2, "setData"),
			history.Fact{Kind: history.Healed, At: at(1)}, history.Fact{Kind: history.Established, At: at(1), Epoch: 1}, history.Fact{Kind: history.Committed, At: at(10)})
		got := witness.New(witness.Config{Behind: c.behind}).Check(l)
		require.Equal(t, pick(c.wrong, outcome.Fail, outcome.Pass), got.Verdict, "%s: %s %v", name, got.Reason, got.Findings)
	}
}

// Of a multi the evidence may have only names and paths, or only the servers' word that it was carried out.
func TestWhatAnUnclearMultiLeavesOpen(t *testing.T) {
	there := func(text string) told { return told{client: 2, op: "exists", path: "/a/x", text: text, zxid: 2} }
	lost := func(mode history.Mode, then ...told) *history.Log {
		l := tell(append([]told{made, {client: 1, op: "multi"}}, then...)...)
		detailed(l, 1, history.Detail{Parts: []history.Part{{Name: "create", Path: "/a/x", Detail: history.Detail{Mode: mode}}}})
		return applied(l, wrote(1, 1, 1, "create"), wrote(2, 1, 2, "multi"))
	}
	requireVerdicts(t, map[string]verdict{
		"which version it has deleted":      {tell(made, raised, told{client: 1, op: "multi", text: "delete /a", zxid: 3}), false},
		"the node that it names":            {lost("persistent", there("true")), false},
		"not one that had to have a number": {lost("persistent sequential", there("true")), true},
		"nor one that a list has shown":     {lost("persistent", told{client: 2, op: "children", path: "/a", text: "x", zxid: 2}, there("false")), true},
	})
}

// No lost write makes up for refusing a delete that is for any version.
func TestAnyVersionIsNeverTheWrongOne(t *testing.T) {
	anew := []told{made, {client: 3, op: "delete", path: "/a", version: -1}, {client: 3, op: "create", path: "/a"}}
	requireVerdicts(t, map[string]verdict{"refused": {tell(append(anew, told{client: 2, op: "delete", path: "/a", version: -1, zxid: 9, code: wire.BadVersion})...), true}})
}

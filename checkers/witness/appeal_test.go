package witness_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// unanswered is a write to /a of which nobody is told.
func unanswered(op, text string) told {
	return told{client: 3, op: op, path: "/a", text: text, version: -1}
}

func gets(text string, version int64, zxid wire.Zxid) told {
	return told{client: 1, op: "get", path: "/a", text: text, version: version, zxid: zxid}
}

// The first explanation of an answer need not be the one that explains the next.
func TestAWrongGuessIsTakenBack(t *testing.T) {
	lost := []told{made, raised, unanswered("delete", ""), unanswered("create", "new"), unanswered("set", "z")}
	refused := func(zxid wire.Zxid) told {
		return told{client: 1, op: "set", path: "/a", version: 1, zxid: zxid, code: wire.BadVersion}
	}
	then := func(calls ...told) *history.Log { return tell(slices.Concat(lost, calls)...) }
	exists := told{client: 1, op: "exists", path: "/a", text: "true", zxid: 4}
	requireVerdicts(t, map[string]verdict{
		"made anew, and set later":         {then(refused(5), gets("new", 0, 5), gets("z", 1, 6)), false},
		"set, and made anew later":         {then(refused(5), gets("z", 2, 5), gets("new", 0, 7)), false},
		"but not set twice":                {then(refused(5), gets("z", 2, 5), gets("z", 1, 9)), true},
		"nor refused before anything came": {then(refused(3)), true},
		"nor made anew twice":              {then(exists, gets("z", 1, 5), gets("new", 0, 9)), true},
		"nor set by who has not yet asked": {then(refused(5), gets("z", 2, 5), gets("late", 3, 9), unanswered("set", "late")), true},
	})
}

// A child says nothing of which node its parent was before.
func TestAParentMayBeMadeAnewBeforeItGetsAChild(t *testing.T) {
	with := func(mode history.Mode) *history.Log {
		first := told{client: 2, op: "create", path: "/a", text: "x", zxid: 1}
		return detailed(tell(first, unanswered("create", "new"), told{client: 1, op: "create", path: "/a/b", zxid: 4}, gets("new", 0, 4)), 0, history.Detail{Mode: mode})
	}
	numbered := func(zxid wire.Zxid, name wire.Path) told {
		return told{client: 1, op: "create", path: name + "0000000001", asked: name, zxid: zxid}
	}
	gone := told{client: 1, op: "delete", path: "/a/m0000000001", version: -1, zxid: 3}
	anew := []told{unanswered("delete", ""), unanswered("create", ""), {client: 1, op: "create", path: "/a/b", zxid: 6}, numbered(7, "/a/n")}
	requireVerdicts(t, map[string]verdict{
		"it has gone with its session": {with("ephemeral"), false},
		"or as a container":            {with("container"), false},
		"nothing can have taken it":    {with("persistent"), true},
		"it counts anew":               {tell(append([]told{made, numbered(2, "/a/m"), gone}, anew...)...), false},
		"not over an older child":      {tell(append([]told{made, numbered(2, "/a/m")}, anew...)...), true},
	})
}

// Many writes of unknown outcome, all of which show, hide nothing.
func TestManyLostWritesAreEachUsedOnce(t *testing.T) {
	const lost = 60
	calls := []told{made}
	for i := range lost {
		calls = append(calls, unanswered("set", fmt.Sprint(i)), unanswered("set", "spare"), unanswered("delete", ""))
	}
	for i := range lost {
		calls = append(calls, gets(fmt.Sprint(i), int64(i+1), wire.Zxid(100*(i+1))))
	}
	then := func(text string, version int64) *history.Log {
		return tell(append(calls, gets(text, version, 10_000))...)
	}
	requireVerdicts(t, map[string]verdict{
		"one more":            {then("spare", lost+1), false},
		"the first again":     {then("0", lost+1), true},
		"what nobody wrote":   {then("never", lost+1), true},
		"what was there once": {then("7", 8), true},
	})
}

// A search that does not end finds nothing, and passes nothing.
func TestTooManyExplanationsLeaveTheVerdictOpen(t *testing.T) {
	again := unanswered("set", "y")
	again.tries = 1e6
	got := check(tell(made, again, gets("never", 5, 1e7)))
	require.Equal(t, outcome.Unknown, got.Verdict)
	require.Contains(t, got.Reason, "too many writes with an unknown outcome to /a")
}

// What is dropped from a long trail is not forgiven.
func TestALongTrailKeepsWhatIsCertain(t *testing.T) {
	calls := []told{made, unanswered("set", "y"), gets("y", 1, 2), {client: 1, op: "set", path: "/a", text: "z", version: 2, zxid: 3}}
	calls = append(calls, slices.Repeat([]told{gets("z", 2, 3)}, 600)...)
	then := func(last told) *history.Log {
		return detailed(tell(append(calls, last)...), 0, history.Detail{Mode: "persistent"})
	}
	requireVerdicts(t, map[string]verdict{
		"nothing more":        {then(gets("z", 2, 9)), false},
		"the lost set again":  {then(gets("y", 3, 9)), true},
		"the node is missing": {then(told{client: 1, op: "exists", path: "/a", text: "false", zxid: 9}), true},
	})
}

package witness_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/witness"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// told is one call of a story, made by a client whose session has the client's number. Zxid 0 is an
// answer that never came. Calls stand behind each other unless one is begun before others.
type told struct {
	client  int
	op      string
	path    wire.Path
	text    string
	zxid    wire.Zxid
	version int64
	code    wire.Code
	tries   int       // 0 is 1
	asked   wire.Path // of a node that got a number
}

func tell(calls ...told) *history.Log {
	l, xids, left, waits := &history.Log{}, map[int]int32{}, map[int]uint64{}, map[int]history.Handle{}
	for i, c := range calls {
		if c.op == "wait" { // for the next event, or for ever
			waits[c.client] = l.Call(0, history.Op{Client: c.client, Kind: history.Event, Name: history.Waiting, Session: wire.SessionID(c.client), Detail: &history.Detail{Watch: left[c.client]}})
			continue
		}
		if c.op == "event" {
			if h, waiting := waits[c.client]; waiting && strings.HasPrefix(c.text, "watch ") {
				l.Return(h, 0, history.OK, nil)
				delete(waits, c.client)
			}
			h := l.Call(0, history.Op{Client: c.client, Kind: history.Event, Name: c.text, Path: c.path, Session: wire.SessionID(c.client), Detail: &history.Detail{Watch: left[c.client]}})
			l.Return(h, 0, history.OK, nil)
			continue
		}
		xids[c.client]++
		h := l.Call(0, history.Op{Client: c.client, Process: i + 1, Kind: history.Call, Name: c.op, Path: c.path, Text: c.text, Version: c.version, Session: wire.SessionID(c.client)})
		if strings.HasSuffix(c.op, "w") || c.op == "addwatch" {
			l.Ops[h].Detail, left[c.client] = &history.Detail{}, l.Ops[h].Call
		}
		if c.asked != "" {
			l.Ops[h].Detail = &history.Detail{Mode: "persistent sequential", Asked: c.asked}
		}
		status := history.OK
		switch {
		case c.zxid == 0:
			status = history.Unknown
		case c.code != wire.OK:
			status = history.Fail
		}
		l.Return(h, 0, status, func(op *history.Op) {
			op.Zxid, op.Xid, op.Tries, op.Code = c.zxid, xids[c.client], max(c.tries, 1), c.code
		})
	}
	return l
}

// The cases that are easy to get wrong, as clients alone tell them.
func TestStories(t *testing.T) {
	made := told{client: 1, op: "create", path: "/a", text: "x", zxid: 1}
	raised := told{client: 1, op: "set", path: "/a", text: "y", zxid: 2, version: 1}
	lost := told{client: 2, op: "set", path: "/a", text: "z", version: -1}
	cases := map[string]struct {
		calls []told
		rule  string // empty: all is well
	}{
		"another client may read what is old": {[]told{made, raised, {client: 2, op: "get", path: "/a", text: "x", zxid: 1}}, ""},
		"but not under a zxid that is not":    {[]told{made, raised, {client: 2, op: "get", path: "/a", text: "x", zxid: 2}}, witness.StateOfZxid},
		"nor once it has seen what is new":    {[]told{made, raised, {client: 2, op: "get", path: "/a", text: "y", zxid: 2, version: 1}, {client: 2, op: "get", path: "/a", text: "x", zxid: 1}}, witness.OneImage},
		"a stale read behind a sync is a weakness that is documented": {
			[]told{made, raised, {client: 2, op: "sync", path: "/a", zxid: 1}, {client: 2, op: "get", path: "/a", text: "x", zxid: 1}}, witness.SyncThenRead},
		"a write of unknown outcome may show later": {
			[]told{made, lost, raised, {client: 3, op: "get", path: "/a", text: "z", zxid: 3, version: 2}}, ""},
		"or never": {[]told{made, lost, raised, {client: 3, op: "get", path: "/a", text: "y", zxid: 3, version: 1}}, ""},
		"or before another": {
			[]told{made, lost, {client: 1, op: "set", path: "/a", text: "y", zxid: 3, version: 2}, {client: 3, op: "get", path: "/a", text: "y", zxid: 3, version: 2}}, ""},
		"but not twice": {
			[]told{made, lost, {client: 3, op: "get", path: "/a", text: "z", zxid: 2, version: 1}, {client: 1, op: "set", path: "/a", text: "y", zxid: 3, version: 2}, {client: 3, op: "get", path: "/a", text: "z", zxid: 4, version: 3}}, witness.AtMostOnce},
		"a node of unknown outcome may be there": {
			[]told{{client: 2, op: "create", path: "/a", text: "z"}, {client: 3, op: "set", path: "/a", text: "y", zxid: 2, version: 1}}, ""},
		"but it is not made twice": {
			[]told{{client: 2, op: "create", path: "/a", text: "z"}, {client: 3, op: "set", path: "/a", text: "y", zxid: 2, version: 1},
				{client: 3, op: "delete", path: "/a", version: -1, zxid: 3}, {client: 3, op: "get", path: "/a", text: "z", zxid: 4}}, witness.AtMostOnce},
		"who wrote what nobody had read is open, until somebody else's is read": {
			[]told{made, lost, {client: 1, op: "set", path: "/a", text: "y", zxid: 3, version: 2}, {client: 3, op: "set", path: "/a", text: "q", version: -1},
				{client: 3, op: "get", path: "/a", text: "q", zxid: 4, version: 3}}, ""},
		"and then it is not open any more": {
			[]told{made, lost, {client: 1, op: "set", path: "/a", text: "y", zxid: 3, version: 2}, {client: 3, op: "set", path: "/a", text: "q", version: -1},
				{client: 3, op: "get", path: "/a", text: "z", zxid: 4, version: 3}}, witness.AtMostOnce},
		"between two changes with neighbouring zxids there is no other": {
			[]told{made, lost, {client: 1, op: "set", path: "/a", text: "y", zxid: 2, version: 2}}, witness.VersionsCount},
		"nor before what has the same one": {
			[]told{made, lost, {client: 3, op: "get", path: "/a", text: "z", zxid: 1, version: 1}}, witness.StateOfZxid},
		"nobody knows whose node it is that was made by one of several": {
			[]told{{client: 2, op: "create", path: "/a", text: "z"}, {client: 3, op: "get", path: "/a", text: "z", zxid: 1}, {client: 3, op: "exists", path: "/a", text: "false", zxid: 2}}, ""},
		"but if they all live on it has to stay": {
			[]told{{client: 2, op: "create", path: "/a", text: "z"}, {client: 3, op: "get", path: "/a", text: "z", zxid: 1}, {client: 3, op: "exists", path: "/a", text: "false", zxid: 2},
				{client: 2, op: "exists", path: "/b", text: "false", zxid: 2}}, witness.StateOfZxid},
		"nor before it is asked for": {
			[]told{made, {client: 3, op: "get", path: "/a", text: "z", zxid: 2, version: 1}, lost}, witness.StateOfZxid},
		"an exists watch may miss a node that came and went while its client was away": {
			[]told{{client: 1, op: "existsw", path: "/a", text: "false", zxid: 1}, {client: 1, op: "event", text: "session disconnected"},
				{client: 2, op: "create", path: "/a", text: "x", zxid: 2}, {client: 2, op: "delete", path: "/a", version: -1, zxid: 3},
				{client: 1, op: "event", text: "session connected"}, {client: 1, op: "exists", path: "/a", text: "false", zxid: 3}}, ""},
		"a watch of what was made anew tells that it has changed": {
			[]told{made, {client: 2, op: "getw", path: "/a", text: "x", zxid: 1}, {client: 1, op: "delete", path: "/a", version: -1, zxid: 2},
				{client: 1, op: "create", path: "/a", text: "x", zxid: 3}, {client: 2, op: "event", path: "/a", text: "watch data changed"}}, ""},
		"a watch tells nothing that was so before": {
			[]told{made, raised, {client: 2, op: "getw", path: "/a", text: "y", zxid: 2, version: 1}, {client: 2, op: "event", path: "/a", text: "watch data changed"}}, witness.WatchCause},
		"a node may go with a session that says no more": {
			[]told{made, {client: 2, op: "exists", path: "/a", text: "false", zxid: 2}}, ""},
		"and not with one that does": {
			[]told{made, {client: 2, op: "exists", path: "/a", text: "false", zxid: 2}, {client: 1, op: "exists", path: "/b", text: "false", zxid: 3}}, witness.StateOfZxid},
		"a write that was made again may have been carried out each time": {
			[]told{made, {client: 2, op: "set", path: "/a", text: "z", version: 2, zxid: 3, tries: 2}}, ""},
		"one that was made once may not": {
			[]told{made, {client: 2, op: "set", path: "/a", text: "z", version: 2, zxid: 3}}, witness.VersionsCount},
		"who may do what is no change of the data": {
			[]told{made, {client: 2, op: "setacl", path: "/a", zxid: 2}, {client: 2, op: "setacl", path: "/a", version: 1, zxid: 3}}, witness.LegalAnswer},
		"names with spaces are not told apart": {
			[]told{{client: 1, op: "create", path: "/a b", zxid: 1}, {client: 1, op: "create", path: "/c", zxid: 2}, {client: 2, op: "children", path: "/", text: "b c zookeeper", zxid: 2}}, ""},
		"a multi may make a node with a number": {
			[]told{{client: 1, op: "multi", text: "create /n-, create /m", zxid: 1}, {client: 2, op: "children", path: "/", text: "m n-0000000000 zookeeper", zxid: 1}}, ""},
		"but only one": {
			[]told{{client: 1, op: "multi", text: "create /n-, create /m", zxid: 1}, {client: 2, op: "children", path: "/", text: "m n-0000000000 n-0000000001 zookeeper", zxid: 1}}, witness.StateOfZxid},
		"a multi that was refused leaves no node": {
			[]told{{client: 1, op: "multi", text: "create /a, check /b", zxid: 1, code: wire.NoNode}, {client: 2, op: "get", path: "/a", zxid: 2}}, witness.AllOrNothing},
		"nor a change": {
			[]told{made, {client: 1, op: "multi", text: "set /a, check /b", zxid: 2, code: wire.NoNode}, {client: 2, op: "get", path: "/a", text: "y", version: 1, zxid: 3}}, witness.AllOrNothing},
		"nor does it remove one": {
			[]told{made, {client: 1, op: "multi", text: "delete /a, check /b", zxid: 2, code: wire.NoNode}, {client: 2, op: "exists", path: "/a", text: "false", zxid: 3},
				{client: 1, op: "exists", path: "/b", text: "false", zxid: 4}}, witness.AllOrNothing},
		"who watches is told of a change by a multi": {
			[]told{made, {client: 2, op: "getw", path: "/a", text: "x", zxid: 1}, {client: 1, op: "multi", text: "set /a", zxid: 2}, {client: 2, op: "event", path: "/a", text: "watch data changed"}}, ""},
		"names that nobody was told, with spaces at their ends, are not told apart": {
			[]told{{client: 1, op: "create", path: "/x "}, {client: 1, op: "create", path: "/y"}, {client: 2, op: "children", path: "/", text: "x  y zookeeper", zxid: 2}}, ""},
		"a number has no sign before it": {
			[]told{{client: 1, op: "create", path: "/n", text: "z"}, {client: 2, op: "get", path: "/n+123456789", text: "z", zxid: 1}}, witness.StateOfZxid},
		"behind the last number nothing is promised": {
			[]told{{client: 1, op: "create", path: "/n--2147483648", asked: "/n-", zxid: 1}, {client: 1, op: "create", path: "/n--2147483647", asked: "/n-", zxid: 2}}, ""},
		"before it each is greater": {
			[]told{{client: 1, op: "create", path: "/n-0000000004", asked: "/n-", zxid: 1}, {client: 1, op: "create", path: "/n-0000000003", asked: "/n-", zxid: 2}}, witness.SequenceGrows},
		"a refusal needs its reason": {
			[]told{made, {client: 2, op: "delete", path: "/a", version: 0, zxid: 2, code: wire.BadVersion}}, witness.LegalAnswer},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			c := check(tell(tc.calls...))
			if tc.rule == "" {
				require.Equal(t, outcome.Pass, c.Verdict, "%v", c.Findings)
				return
			}
			require.Len(t, c.Findings, 1)
			require.Equal(t, tc.rule, c.Findings[0].Rule)
			require.GreaterOrEqual(t, len(c.Findings[0].Evidence), 1)
		})
	}
}

// What is found names the answers that contradict each other, the state there, and what was due.
func TestAFindingSaysWhatWasDue(t *testing.T) {
	l := tell(told{client: 1, op: "create", path: "/a", text: "x", zxid: 1}, told{client: 1, op: "set", path: "/a", text: "y", zxid: 2, version: 1},
		told{client: 2, op: "get", path: "/a", text: "x", zxid: 2})
	f := check(l).Findings[0]
	require.Equal(t, `client B's get of /a returned at 0.000000s with zxid 0x2 and found version 0 with "x" at /a; expected version 1 with "y": client A's set of /a returned at 0.000000s with zxid 0x2 and produced that state`, f.Message)
	require.Equal(t, []uint64{3, 5}, f.Evidence)
	require.Equal(t, "R2-state-of-zxid: older than its zxid", f.Signature)
}

func TestSyncThenReadIsALimitation(t *testing.T) {
	l := tell(told{client: 1, op: "create", path: "/a", zxid: 1}, told{client: 2, op: "sync", path: "/a", zxid: 0x0}, told{client: 2, op: "sync", path: "/a", zxid: 0x1})
	require.Empty(t, check(l).Findings)
	for _, rule := range witness.Rules() {
		require.Equal(t, rule.ID == witness.SyncThenRead, rule.Class == outcome.Limitation, rule.ID)
	}
}

func TestNothingToLookAtIsNoPass(t *testing.T) {
	require.Equal(t, outcome.Vacuous, check(&history.Log{}).Verdict)
}

// applied adds what a server says of the transactions that it has applied.
func applied(l *history.Log, facts ...history.Fact) *history.Log {
	for _, f := range facts {
		if f.Server = 1; f.Kind == "" {
			f.Kind = history.Applied
		}
		l.Fact(f)
	}
	return l
}

func TestWhatServersSayOfAWrite(t *testing.T) {
	made := told{client: 1, op: "create", path: "/a", text: "x", zxid: 1}
	lost := told{client: 1, op: "set", path: "/a", text: "y", version: -1}
	read := told{client: 2, op: "get", path: "/a", text: "y", version: 1, zxid: 2}
	first := history.Fact{Zxid: 1, Session: 1, Xid: 1, Note: "create"}
	cases := map[string]struct {
		log  *history.Log
		rule string
	}{
		"it was applied":                  {applied(tell(made, lost, read), first, history.Fact{Zxid: 2, Session: 1, Xid: 2, Note: "setData"}), ""},
		"it was not, and yet it shows":    {applied(tell(made, lost, read), first), witness.StateOfZxid},
		"nobody has seen what a disk had": {applied(tell(made, lost, read), first, history.Fact{Kind: history.Restored, Zxid: 2}), ""},
		"what one disk had may still be unseen when another had less": {
			applied(tell(made, lost, read), first, history.Fact{Kind: history.Restored, Zxid: 2}, history.Fact{Kind: history.Restored, Zxid: 1}), ""},
		"a transaction that was refused has changed nothing": {
			applied(tell(made), first, history.Fact{Zxid: 2, Session: 9, Xid: 1, Note: "create", Code: wire.NodeExists}), ""},
		"nor has one that is an error": {applied(tell(made), first, history.Fact{Zxid: 2, Session: 9, Xid: 1, Note: wire.OpError.String()}), ""},
		"a node is shown that went with its session": {
			applied(tell(made, told{client: 2, op: "get", path: "/a", text: "x", zxid: 2}), first, history.Fact{Kind: history.NodeCreated, Zxid: 1, Session: 1, Note: "/a"},
				history.Fact{Zxid: 2, Session: 1, Note: "closeSession"}, history.Fact{Kind: history.NodeDeleted, Zxid: 2, Note: "/a"}), witness.Ephemerals},
		"it was answered and is not there":     {applied(tell(made, told{client: 1, op: "set", path: "/a", version: 1, zxid: 2}), first), witness.Persists},
		"a session takes only what is its own": {applied(tell(made, told{client: 2, op: "exists", path: "/a", text: "false", zxid: 2}), first, history.Fact{Zxid: 2, Session: 1, Note: "closeSession"}), witness.StateOfZxid},
	}
	for name, tc := range cases {
		c := check(tc.log)
		if tc.rule == "" {
			require.Equal(t, outcome.Pass, c.Verdict, "%s: %v", name, c.Findings)
			continue
		}
		require.Len(t, c.Findings, 1, name)
		require.Equal(t, tc.rule, c.Findings[0].Rule, name)
	}
}

// Somebody whose calls nobody has recorded has changed something: the tree is not known from there on.
func TestAStrangerLeavesTheVerdictOpen(t *testing.T) {
	l := tell(told{client: 1, op: "create", path: "/a", zxid: 1})
	applied(l, history.Fact{Zxid: 1, Session: 1, Xid: 1, Note: "create"}, history.Fact{Zxid: 2, Session: 9, Xid: 1, Note: "setData"})
	c := check(l)
	require.Equal(t, outcome.Unknown, c.Verdict)
	require.Equal(t, "transaction 0x2 was requested by a client whose calls are not in the history", c.Reason)
}

// A leader that has not heard of the next one knows none of its sessions.
func TestWhoIsToldOfAnEndThatNeverWas(t *testing.T) {
	second := wire.MakeZxid(2, 1)
	story := func(epoch wire.Epoch, answered, steppedDown bool) *history.Log {
		l := &history.Log{}
		event := func(name string) {
			l.Return(l.Call(0, history.Op{Client: 1, Kind: history.Event, Name: name, Session: 1}), 0, history.OK, nil)
		}
		l.Fact(history.Fact{Kind: history.Established, Server: 1, Epoch: epoch})
		l.Fact(history.Fact{Kind: history.Established, Server: 2, Epoch: 2})
		l.Fact(history.Fact{Kind: history.Applied, Server: 2, Zxid: second, Session: 1, Note: "createSession"})
		l.Fact(history.Fact{Kind: history.SessionOpened, Server: 2, Zxid: second, Session: 1})
		event("session connected")
		if answered {
			h := l.Call(0, history.Op{Client: 1, Process: 1, Kind: history.Call, Name: "exists", Path: "/a", Session: 1})
			l.Return(h, 0, history.OK, func(op *history.Op) { op.Text, op.Zxid, op.Xid, op.Tries = "false", second, 1, 1 })
		}
		if steppedDown {
			l.Fact(history.Fact{Kind: history.Role, Server: 1, Note: "following"})
		}
		event("session disconnected")
		event("session expired")
		l.Fact(history.Fact{Kind: history.Role, Server: 1, Note: "following"})
		return l
	}
	for name, tc := range map[string]struct {
		log   *history.Log
		class outcome.Class
	}{
		"by a leader that was deposed":                  {story(1, false, false), outcome.Limitation},
		"but that sends on who has seen more than it":   {story(1, true, false), outcome.Bug},
		"it had heard of the next one":                  {story(1, false, true), outcome.Bug},
		"the leader is that who has opened the session": {story(2, false, false), outcome.Bug},
	} {
		c := check(tc.log)
		require.Len(t, c.Findings, 1, name)
		require.Equal(t, witness.ToldOfEnd, c.Findings[0].Rule, name)
		require.Equal(t, tc.class, c.Findings[0].Class, name)
	}
}

// The first change of an old node leads far from version 0, and nobody need have been told that it was made.
func TestOldNodes(t *testing.T) {
	set := func(zxid wire.Zxid, version int64) told {
		return told{client: 1, op: "set", path: "/a", text: "y", zxid: zxid, version: version}
	}
	for name, c := range map[string]struct {
		calls []told
		want  outcome.Verdict
	}{
		"made, and changed":                         {[]told{made, set(2, -15), set(3, -14)}, outcome.Pass},
		"made unseen, and changed":                  {[]told{{client: 1, op: "create", path: "/a", text: "x"}, set(2, -15)}, outcome.Pass},
		"made by nobody, and changed":               {[]told{set(1, -15)}, outcome.Fail},
		"changed twice, and once more by nobody":    {[]told{made, set(2, -15), set(3, -13)}, outcome.Fail},
		"changed once, and then for the first time": {[]told{made, set(2, -15), set(3, -15)}, outcome.Fail},
	} {
		t.Run(name, func(t *testing.T) {
			check := witness.New(witness.Config{Aged: true}).Check(tell(c.calls...))
			require.Equal(t, c.want, check.Verdict, "%v", check.Findings)
		})
	}
}

package witness_test

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/witness"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

func at(seconds int) clock.Instant { return clock.Instant(time.Duration(seconds) * time.Second) }

// happened adds an event of client 1.
func happened(l *history.Log, seconds int, name string, d *history.Detail) *history.Log {
	h := l.Call(at(seconds), history.Op{Client: 1, Kind: history.Event, Name: name, Session: 1, Detail: d})
	l.Return(h, at(seconds), history.OK, nil)
	return l
}

// overlapped lets the first two operations of a log go on at one time.
func overlapped(l *history.Log) *history.Log {
	l.Ops[0].Return, l.Ops[1].Call = l.Ops[1].Call, l.Ops[0].Return
	return l
}

// detailed gives an operation of a log its detail.
func detailed(l *history.Log, op int, d history.Detail) *history.Log {
	l.Ops[op].Detail = &d
	return l
}

// wrote is the fact that a server has applied the n-th request of a session.
func wrote(zxid wire.Zxid, session wire.SessionID, xid int32, note string) history.Fact {
	return history.Fact{Zxid: zxid, Session: session, Xid: xid, Note: note}
}

// pick returns one of two.
func pick[T any](wrong bool, broken, right T) T {
	if wrong {
		return broken
	}
	return right
}

// What most of the small histories begin with.
var (
	made    = told{client: 1, op: "create", path: "/a", text: "x", zxid: 1}
	raised  = told{client: 1, op: "set", path: "/a", text: "y", zxid: 2, version: 1}
	old     = told{client: 2, op: "get", path: "/a", text: "x", zxid: 1}
	current = told{client: 2, op: "get", path: "/a", text: "y", zxid: 2, version: 1}
	watched = told{client: 2, op: "getw", path: "/a", text: "x", zxid: 1}
	waits   = told{client: 2, op: "wait"}
	hears   = told{client: 2, op: "event", path: "/a", text: "watch data changed"}
	away    = told{client: 2, op: "event", text: "session disconnected"}
	back    = told{client: 2, op: "event", text: "session connected"}
)

// small has for each rule the smallest history that breaks it, and one as small that keeps it although something threatens it.
var small = map[string]func(wrong bool) *history.Log{
	witness.ReplyOrder: func(wrong bool) *history.Log {
		l := tell(made)
		first, second := l.Call(0, history.Op{Client: 2, Kind: history.Wire, Name: "getData", Session: 2, Xid: 1}), l.Call(0, history.Op{Client: 2, Kind: history.Wire, Name: "exists", Session: 2, Xid: 2})
		if wrong {
			first, second = second, first
		}
		l.Return(first, 0, history.OK, nil)
		l.Return(second, 0, history.OK, nil)
		return l
	},
	witness.OneImage: func(wrong bool) *history.Log { return tell(made, raised, current, pick(wrong, old, current)) },
	witness.ZxidOrder: func(wrong bool) *history.Log {
		return applied(&history.Log{}, history.Fact{Zxid: 1, Session: 1, Note: "createSession"}, history.Fact{Zxid: pick[wire.Zxid](wrong, 3, 2), Session: 2, Note: "createSession"}, history.Fact{Zxid: wire.MakeZxid(1, 1), Session: 3, Note: "createSession"})
	},
	witness.OneZxid: func(wrong bool) *history.Log {
		return tell(made, told{client: 2, op: "create", path: "/b", zxid: pick[wire.Zxid](wrong, 1, 2)})
	},
	witness.RealTime: func(wrong bool) *history.Log {
		l := tell(told{client: 1, op: "create", path: "/a", zxid: 2}, told{client: 2, op: "create", path: "/b", zxid: 1})
		if wrong {
			return l
		}
		return overlapped(l)
	},
	witness.ClientOrder: func(wrong bool) *history.Log {
		first, second := pick[wire.Zxid](wrong, 2, 1), pick[wire.Zxid](wrong, 1, 2)
		return overlapped(tell(told{client: 1, op: "create", path: "/a", zxid: first}, told{client: 1, op: "create", path: "/b", zxid: second}))
	},
	witness.LegalAnswer: func(wrong bool) *history.Log {
		return tell(made, told{client: 2, op: "delete", path: "/a", version: pick[int64](wrong, 0, 5), zxid: 2, code: wire.BadVersion})
	},
	witness.AllOrNothing: func(wrong bool) *history.Log {
		l := tell(made, told{client: 1, op: "multi", zxid: 2}, told{client: 2, op: "exists", path: "/b", text: pick(wrong, "false", "true"), zxid: 2})
		return detailed(l, 1, history.Detail{Parts: []history.Part{
			{Name: "set", Path: "/a", Text: "y", Detail: history.Detail{Needs: -1, Stat: history.Stat{Version: 1}}},
			{Name: "create", Path: "/b"},
		}})
	},
	witness.Persists: func(wrong bool) *history.Log {
		l := applied(tell(made, raised), wrote(1, 1, 1, "create"))
		if wrong {
			return l
		}
		return applied(l, wrote(2, 1, 2, "setData"))
	},
	witness.AtMostOnce: func(wrong bool) *history.Log {
		lost := told{client: 2, op: "set", path: "/a", text: "z", version: -1}
		surfaced, over := told{client: 3, op: "get", path: "/a", text: "z", zxid: 2, version: 1}, told{client: 1, op: "set", path: "/a", text: "y", zxid: 3, version: 2}
		return tell(made, lost, surfaced, over, told{client: 3, op: "get", path: "/a", text: pick(wrong, "z", "y"), zxid: 4, version: pick[int64](wrong, 3, 2)})
	},
	witness.OverIsOver: func(wrong bool) *history.Log {
		return tell(made, told{client: 1, op: "close", zxid: 2}, told{client: pick(wrong, 1, 2), op: "create", path: "/b", zxid: 3})
	},
	witness.NoFuture: func(wrong bool) *history.Log {
		seen := told{client: 3, op: "exists", path: "/b", text: "false", zxid: pick[wire.Zxid](wrong, 3, 1)}
		return tell(made, raised, seen, told{client: 1, op: "set", path: "/a", text: "z", zxid: 3, version: 2})
	},
	witness.StateOfZxid: func(wrong bool) *history.Log {
		read := old
		read.zxid = pick[wire.Zxid](wrong, 2, 1)
		return tell(made, raised, read)
	},
	witness.OwnWrites: func(wrong bool) *history.Log {
		read := pick(wrong, old, current)
		read.client = 1
		return tell(made, raised, read)
	},
	witness.SyncThenRead: func(wrong bool) *history.Log {
		return tell(made, raised, told{client: 2, op: "sync", path: "/a", zxid: 1}, pick(wrong, old, current))
	},
	witness.WatchOnce: func(wrong bool) *history.Log {
		l := tell(made, watched, raised, hears)
		if wrong {
			return tell(made, watched, raised, hears, told{client: 1, op: "set", path: "/a", text: "z", zxid: 3, version: 2}, hears)
		}
		return l
	},
	witness.EventFirst: func(wrong bool) *history.Log {
		if wrong {
			return tell(made, watched, waits, raised, current, hears)
		}
		return tell(made, watched, waits, raised, hears, current)
	},
	witness.NothingMissed: func(wrong bool) *history.Log {
		if wrong {
			return tell(made, watched, waits, raised, current)
		}
		return tell(made, watched, waits, raised, hears, current)
	},
	witness.WatchCause: func(wrong bool) *history.Log {
		if wrong {
			return tell(made, watched, hears)
		}
		return tell(made, watched, raised, hears)
	},
	witness.WatchOrder: func(wrong bool) *history.Log {
		first, second := hears, told{client: 2, op: "event", path: "/b", text: "watch created"}
		if wrong {
			first, second = second, first
		}
		l := tell(made, told{client: 2, op: "addwatch", path: "/", zxid: 1}, raised, told{client: 1, op: "create", path: "/b", zxid: 3}, first, second)
		return applied(detailed(l, 1, history.Detail{Mode: "recursive"}), wrote(1, 1, 1, "create"), wrote(2, 1, 2, "setData"), wrote(3, 1, 3, "create"))
	},
	witness.ToldWhenBack: func(wrong bool) *history.Log {
		if wrong {
			return tell(made, watched, waits, away, raised, back, current)
		}
		l := tell(made, watched, waits, away, raised, back, hears, current)
		return l
	},
	witness.SilentAway: func(wrong bool) *history.Log {
		l := tell(made, watched, waits, raised, away, hears, back)
		if wrong {
			l.Ops[5].CallAt, l.Ops[5].ReturnAt = at(1), at(1)
		}
		return l
	},
	witness.NoEarlyEnd: func(wrong bool) *history.Log {
		end := at(pick(wrong, 2, 5))
		return applied(tell(made), wrote(1, 1, 1, "create"), history.Fact{Kind: history.SessionExpired, At: end, Session: 1}, history.Fact{At: end, Zxid: 2, Session: 1, Note: "closeSession"})
	},
	witness.ToldOfEnd: func(wrong bool) *history.Log {
		l := applied(tell(made), wrote(1, 1, 1, "create"))
		if !wrong {
			applied(l, history.Fact{Kind: history.SessionClosing, Session: 1}, history.Fact{Zxid: 2, Session: 1, Note: "closeSession"})
		}
		return happened(l, 9, "session expired", nil)
	},
	witness.Ephemerals: func(wrong bool) *history.Log {
		l := applied(tell(made), wrote(1, 1, 1, "create"), history.Fact{Kind: history.NodeCreated, Zxid: 1, Session: 1, Note: "/a"}, history.Fact{Zxid: 2, Session: 1, Note: "closeSession"})
		if wrong {
			return l
		}
		return applied(l, history.Fact{Kind: history.NodeDeleted, Zxid: 2, Session: 1, Note: "/a"})
	},
	witness.VersionsCount: func(wrong bool) *history.Log {
		return tell(made, told{client: 1, op: "set", path: "/a", text: "y", zxid: 2, version: pick[int64](wrong, 2, 1)})
	},
	witness.SequenceGrows: func(wrong bool) *history.Log {
		l := tell(told{client: 1, op: "create", path: "/n-0000000007", zxid: 1}, told{client: 2, op: "create", path: pick[wire.Path](wrong, "/m-0000000007", "/m-0000000008"), zxid: 2})
		return detailed(detailed(l, 0, history.Detail{Mode: "persistent sequential", Asked: "/n-"}), 1, history.Detail{Mode: "persistent sequential", Asked: "/m-"})
	},
	witness.StatFields: func(wrong bool) *history.Log {
		l := tell(made, old)
		return detailed(detailed(l, 0, history.Detail{}), 1, history.Detail{Stat: history.Stat{Czxid: 1, Mzxid: pick[wire.Zxid](wrong, 2, 1), Pzxid: 1, DataLength: 1}})
	},
	witness.ContainerIdle: func(wrong bool) *history.Log {
		l := tell(made, told{client: 1, op: "create", path: pick[wire.Path](wrong, "/a/x", "/x"), zxid: 2})
		return applied(l, wrote(1, 1, 1, "create"), wrote(2, 1, 2, "create"), history.Fact{Zxid: 3, Note: "deleteContainer /a"})
	},
	witness.IdleRemoved: func(wrong bool) *history.Log {
		l := detailed(tell(made, told{client: 1, op: "create", path: "/a/x", zxid: 2}, told{client: 1, op: "delete", path: "/a/x", version: -1, zxid: 3}), 0, history.Detail{Mode: "container"})
		applied(l, history.Fact{Kind: history.Healed, At: at(1)}, history.Fact{Kind: history.Established, At: at(1), Epoch: 1}, wrote(1, 1, 1, "create"), wrote(2, 1, 2, "create"), wrote(3, 1, 3, "delete"))
		return applied(l, history.Fact{Kind: history.Committed, At: at(pick(wrong, 9, 2))})
	},
	witness.TimeoutGranted: func(wrong bool) *history.Log {
		return happened(&history.Log{}, 1, "session connected", &history.Detail{TimeoutMillis: pick[int64](wrong, 10_500, 10_000)})
	},
	witness.OutageNoticed: func(wrong bool) *history.Log {
		l := happened(applied(tell(made), wrote(1, 1, 1, "create")), 1, "session connected", nil)
		l.Return(l.Call(at(1), history.Op{Client: 1, Kind: history.Wire, Name: "connect"}), at(1), history.OK, func(op *history.Op) { op.Detail = &history.Detail{HeardAt: at(2)} })
		return happened(happened(l, pick(wrong, 9, 7), "session disconnected", nil), 10, "session connected", nil)
	},
	witness.WaitersTold: func(wrong bool) *history.Log {
		l := tell(told{client: 1, op: "getw", path: "/zookeeper", zxid: 1})
		h := l.Call(at(1), history.Op{Client: 1, Kind: history.Event, Name: history.Waiting, Session: 1, Detail: &history.Detail{Watch: l.Ops[0].Call}})
		happened(l, 2, "session expired", nil)
		if !wrong {
			l.Return(h, at(2), history.OK, nil)
		}
		return happened(l, 3, "session connecting", nil)
	},
	witness.SilentEnds: func(wrong bool) *history.Log {
		l := &history.Log{}
		applied(l, history.Fact{Zxid: 1, Session: 1, Note: "createSession"})
		happened(l, 1, "session connected", nil)
		l.Fact(history.Fact{At: at(2), Client: 1, Kind: history.ClientStopped})
		applied(l, history.Fact{At: at(3), Kind: history.Healed}, history.Fact{At: at(4), Kind: history.Established, Epoch: 1})
		if !wrong {
			applied(l, history.Fact{At: at(8), Zxid: 2, Session: 1, Note: "closeSession"})
		}
		return applied(l, history.Fact{At: at(12), Kind: history.Committed, Zxid: 1})
	},
	witness.MovedRefused: func(wrong bool) *history.Log {
		slow, next := told{client: 1, op: "create", path: "/a", text: "x"}, told{client: 1, op: "create", path: "/b", text: "x", zxid: 1}
		l := applied(tell(slow, next), history.Fact{Zxid: 1, Session: 1, Xid: 2, Note: "create", Via: 2})
		if wrong {
			return applied(l, history.Fact{Zxid: 2, Session: 1, Xid: 1, Note: "create", Via: 1})
		}
		h := l.Call(0, history.Op{Client: 1, Process: 9, Kind: history.Call, Name: "create", Path: "/c", Session: 1})
		l.Return(h, 0, history.OK, func(op *history.Op) { op.Xid, op.Zxid, op.Tries = 3, 2, 1 })
		return applied(l, history.Fact{Zxid: 2, Session: 1, Xid: 3, Note: "create", Via: 1})
	},
	witness.Timely: func(wrong bool) *history.Log {
		l := applied(tell(told{client: 1, op: "create", path: "/a", text: "x", zxid: 1}, told{client: 1, op: "create", path: "/b", text: "x", zxid: 2}, told{client: 2, op: "get", path: "/a", text: "x", zxid: 1}),
			history.Fact{Zxid: 1, Session: 1, Xid: 1, Note: "create"}, history.Fact{Zxid: 2, Session: 1, Xid: 2, Note: "create", At: at(1)})
		l.Ops[2].CallAt = at(6)
		if wrong {
			l.Ops[2].CallAt = at(8)
		}
		return l
	},
	witness.PathRefused: func(wrong bool) *history.Log {
		if wrong {
			return tell(told{client: 1, op: "create", path: "/a/../b", text: "x", zxid: 1})
		}
		return tell(told{client: 1, op: "create", path: "/a/../b", text: "x", zxid: 1, code: wire.BadArguments})
	},
}

// judge knows all that there is to know of the service.
var judge = witness.New(witness.Config{SessionTimeout: timeout, Tick: 500 * time.Millisecond, Behind: 6 * time.Second, Sweep: time.Second})

// fires returns the finding of a rule in a log, if there is one.
func fires(l *history.Log, rule string) (outcome.Finding, bool) {
	all := judge.Check(l).Findings
	i := slices.IndexFunc(all, func(f outcome.Finding) bool { return f.Rule == rule })
	if i < 0 {
		return outcome.Finding{}, false
	}
	return all[i], true
}

// alone are the rules that one event breaks by itself: it contradicts a setting, or what nobody has done.
var alone = []string{witness.TimeoutGranted, witness.ToldOfEnd, witness.PathRefused, witness.Persists}

// A finding quotes the guarantee, names the two or three events that contradict each other, and says what was due.
func TestEveryRuleFiresInASmallHistory(t *testing.T) {
	for _, rule := range witness.Rules() {
		t.Run(rule.ID, func(t *testing.T) {
			require.Contains(t, small, rule.ID)
			right := judge.Check(small[rule.ID](false))
			require.Equal(t, outcome.Pass, right.Verdict, "%s %v", right.Reason, right.Findings)
			require.Positive(t, right.Threats[rule.Threat], rule.Threat)
			f, fired := fires(small[rule.ID](true), rule.ID)
			require.True(t, fired, "%v", judge.Check(small[rule.ID](true)))
			require.Equal(t, rule.Quote, f.Quote)
			require.Regexp(t, `\b(but|although|expected|should|must|share|twice|wrongly)\b`, f.Message)
			require.LessOrEqual(t, len(f.Evidence), 3, f.Message)
			require.Equal(t, slices.Contains(alone, rule.ID), len(f.Evidence) < 2, f.Message)
		})
	}
}

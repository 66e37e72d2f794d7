package witness_test

import (
	"encoding/binary"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/invariants"
	"github.com/zoobreak/zoobreak/checkers/rulebook"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/wire"
)

// led is a fact of a server about an epoch.
func led(server int, kind history.FactKind, epoch wire.Epoch, zxid wire.Zxid) history.Fact {
	return history.Fact{Server: server, Kind: kind, Epoch: epoch, Zxid: zxid}
}

// facts is a log of what servers say.
func facts(all ...history.Fact) *history.Log {
	l := &history.Log{}
	for _, f := range all {
		l.Fact(f)
	}
	return l
}

// ofServers are small histories of rules that others than the witness judge, each as in small.
var ofServers = map[string]func(wrong bool) *history.Log{
	"prefix-agreement": func(wrong bool) *history.Log {
		return facts(history.Fact{Server: 1, Kind: history.Applied, Zxid: 1, Hash: 7}, history.Fact{Server: 2, Kind: history.Applied, Zxid: 1, Hash: pick[uint64](wrong, 8, 7)})
	},
	"epoch-unique": func(wrong bool) *history.Log {
		return facts(led(1, history.Established, 1, 0), led(2, history.Established, pick[wire.Epoch](wrong, 1, 2), 0))
	},
	"leader-log-completeness": func(wrong bool) *history.Log {
		first := wire.MakeZxid(1, 1)
		return facts(led(1, history.Established, 1, 0), led(1, history.Logged, 1, first), led(2, history.Logged, 1, first), led(1, history.Committed, 1, first), led(3, history.Established, 2, pick(wrong, 0, first)))
	},
	"acked-write-durable": func(wrong bool) *history.Log {
		l := tell(made)
		l.Ops[0].Kind = history.Wire
		for _, f := range []history.Fact{{Kind: history.Started}, {Kind: history.Restored}, {Kind: history.Applied, Zxid: pick[wire.Zxid](wrong, 2, 1)}, {Kind: history.Applied, Zxid: 3}} {
			f.Server, f.Hash = 1, uint64(f.Zxid)
			l.Fact(f)
		}
		return l
	},
	"definite-outcome": func(wrong bool) *history.Log {
		f := wrote(1, 1, 1, "create")
		f.Code = pick(wrong, wire.NodeExists, wire.OK)
		return applied(tell(made), f)
	},
	"O10-watch-contract": removedWatch,
}

// removedWatch is a run of raw clients. In one connection a watch tells something that its client has removed.
func removedWatch(wrong bool) *history.Log {
	calm := scenarios.Wire().WithoutFaults()
	l := saw(calm, calm.Draw(2))
	if !wrong {
		return l
	}
	asked := map[[2]int]map[int32]wire.Request{}
	for i := range l.Frames {
		f := &l.Frames[i]
		conn, xid := [2]int{f.Client, f.Conn}, int32(binary.BigEndian.Uint32(f.Bytes))
		switch r, err := wire.DecodeRequest(f.Bytes); {
		case asked[conn] == nil:
			asked[conn] = map[int32]wire.Request{} // it has said who it is
		case f.Way == history.Sent && err == nil:
			asked[conn][xid] = r
		case f.Way == history.Got && asked[conn][xid].Op == wire.OpRemoveWatches && binary.BigEndian.Uint32(f.Bytes[12:]) == 0:
			return withEvent(l, i, asked[conn][xid].Path)
		}
	}
	panic("nobody removes a watch")
}

// withEvent lets a client hear that a node has changed, right behind a frame that it got.
func withEvent(l *history.Log, behind int, path wire.Path) *history.Log {
	for i := range l.Frames {
		l.Frames[i].Seq *= 2 // which leaves room
	}
	for i := range l.Facts {
		l.Facts[i].Seq *= 2
	}
	for i := range l.Ops {
		l.Ops[i].Call, l.Ops[i].Return = l.Ops[i].Call*2, l.Ops[i].Return*2
	}
	f := l.Frames[behind]
	var e wire.Encoder
	(&wire.Notification{Type: wire.NodeDataChanged, State: wire.StateSyncConnected, Path: path, Zxid: -1}).Encode(&e)
	f.Seq, f.Bytes = f.Seq+1, e.Buf
	l.Frames = slices.Insert(l.Frames, behind+1, f)
	return l
}

// judged returns what the judge of a rule finds in a log.
func judged(rule string, l *history.Log) outcome.Check {
	if slices.ContainsFunc(invariants.All(), func(x invariants.Invariant) bool { return x.Name == rule }) {
		m := invariants.New(invariants.Majority(3))
		for i := range l.Facts {
			m.See(&l.Facts[i])
		}
		return m.Check()
	}
	all := append([]checkers.Checker{judge}, slices.Concat(scenarios.Wire().Checkers, rulebook.Checkers())...) // the first of a name knows most
	rules := rulebook.Rules()
	r := rules[slices.IndexFunc(rules, func(r checkers.Rule) bool { return r.ID == rule })]
	return all[slices.IndexFunc(all, func(c checkers.Checker) bool { return c.Name() == r.Checker })].Check(l)
}

// Each thing that ZooKeeper documents is a rule, which a small history breaks and another keeps.
func TestWhatZooKeeperPromisesIsJudged(t *testing.T) {
	for _, p := range rulebook.OfZooKeeper() {
		t.Run(p.Said, func(t *testing.T) {
			for _, rule := range p.Rules {
				story := small[rule]
				if story == nil {
					story = ofServers[rule]
				}
				require.NotNil(t, story, rule)
				require.Equal(t, outcome.Pass, judged(rule, story(false)).Verdict, "%s: %v", rule, judged(rule, story(false)))
				found := judged(rule, story(true)).Findings
				require.True(t, slices.ContainsFunc(found, func(f outcome.Finding) bool { return f.Rule == rule && f.Quote != "" }), "%s: %v", rule, found)
			}
		})
	}
}

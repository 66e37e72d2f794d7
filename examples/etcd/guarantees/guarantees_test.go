package guarantees

import (
	"testing"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// step is an operation that returns before the next is called. Without a revision, its outcome is unknown.
type step struct {
	name string
	in   Request
	out  Response
}

func logOf(t *testing.T, steps []step) *history.Log {
	l := &history.Log{}
	for i, s := range steps {
		op := history.Op{Kind: history.Operation, Client: 1, Process: i + 1, Name: s.name, Status: history.OK, Call: uint64(2*i + 1), Return: uint64(2*i + 2)}
		var err error
		if op.Args, err = history.ToJSON(s.in); err != nil {
			t.Fatal(err)
		}
		if s.out.Revision == 0 {
			op.Status = history.Unknown
		} else if op.Result, err = history.ToJSON(s.out); err != nil {
			t.Fatal(err)
		}
		l.Ops = append(l.Ops, op)
	}
	return l
}

func event(value string, revision int64) Event {
	return Event{Revision: revision, Key: "k", Value: value}
}

func put(value string, revision int64) step {
	return step{Put, Request{Key: "k", Value: value}, Response{Revision: revision, Events: []Event{event(value, revision)}}}
}

// read is a Range that finds k, which has changed at every revision since 2.
func read(value string, revision int64) step {
	return step{Range, Request{}, Response{Revision: revision, KVs: []KeyValue{{Key: "k", Value: value, Create: 2, Mod: revision, Version: revision - 1}}}}
}

func watch(revision int64, events ...Event) step {
	return step{Watch, Request{WatchID: 1, From: 2}, Response{Revision: revision, Events: events}}
}

func hash(compacted int64, sum uint32) step {
	return step{Hash, Request{}, Response{Revision: 9, Compacted: compacted, Hash: sum}}
}

func TestCheckers(t *testing.T) {
	t.Parallel()
	a, b := event("a", 2), event("b", 3)
	leased := put("a", 2)
	leased.in.Lease = 7
	swap := step{Txn, Request{Key: "k", Value: "b", ModRevision: 2, Other: "j"}, Response{Revision: 3, Succeeded: true, Events: []Event{b}}}
	staleSwap := swap
	staleSwap.in.ModRevision = 0
	var timeouts []step
	for i := range 60 {
		timeouts = append(timeouts, put(string(rune('A'+i)), 0))
	}
	for _, c := range []struct {
		name    string
		checker checkers.Checker
		steps   []step
		want    string // the signature, or "" to pass
	}{
		{"sequential", Linearizable(), []step{put("a", 2), swap, read("b", 3)}, ""},
		{"unknown write takes effect late", Linearizable(), []step{put("b", 0), put("a", 2), read("b", 3)}, ""},
		{"unknown writes never take effect", Linearizable(), append(timeouts, put("a", 2), read("a", 2)), ""},
		{"revocation deletes", Linearizable(), []step{leased, {Revoke, Request{Lease: 7}, Response{Revision: 3}}, {Range, Request{}, Response{Revision: 3}}}, ""},
		{"revocation does not delete", Linearizable(), []step{leased, {Revoke, Request{Lease: 7}, Response{Revision: 2}}}, "etcd-linearizable: revoke"},
		{"stale read", Linearizable(), []step{put("a", 2), put("b", 3), read("a", 2)}, "etcd-linearizable: range"},
		{"revision used twice", Linearizable(), []step{put("a", 2), put("b", 2)}, "etcd-linearizable: put"},
		{"comparison ignored", Linearizable(), []step{put("a", 2), staleSwap}, "etcd-linearizable: txn"},
		{"write kept", Durable(), []step{put("a", 2), put("b", 0), read("b", 3)}, ""},
		{"revision lost", Durable(), []step{put("a", 2), put("b", 3), read("a", 2)}, "etcd-durable: acknowledged write lost"},
		{"write replaced", Durable(), []step{put("a", 2), read("b", 2)}, "etcd-durable: acknowledged write lost"},
		{"complete watch", Watches(), []step{put("a", 2), watch(3, a, b), watch(3)}, ""},
		{"gap", Watches(), []step{watch(3, b)}, "etcd-watch: revision skipped"},
		{"duplicate", Watches(), []step{watch(2, a), watch(2, a)}, "etcd-watch: revision repeated or out of order"},
		{"early progress", Watches(), []step{watch(2, a), watch(3)}, "etcd-watch: progress before events"},
		{"other value", Watches(), []step{put("b", 2), watch(2, a)}, "etcd-watch: wrong events"},
		{"equal hashes", Hashes(), []step{hash(1, 5), hash(1, 5), hash(2, 6)}, ""},
		{"different hashes", Hashes(), []step{hash(1, 5), hash(1, 6)}, "etcd-hashes: hashes differ"},
	} {
		t.Run(c.name, func(t *testing.T) {
			got := c.checker.Check(logOf(t, c.steps))
			if c.want == "" && got.Verdict != outcome.Pass || c.want != "" && (len(got.Findings) != 1 || got.Findings[0].Signature != c.want) {
				t.Errorf("want the finding %q, got %+v", c.want, got)
			}
		})
	}
}

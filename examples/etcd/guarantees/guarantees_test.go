package guarantees

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// step is an operation. Steps are called a second apart, and return before the next is called.
type step struct {
	name   string
	in     Request
	out    Response
	status history.Status
}

func logOf(t *testing.T, steps []step) *history.Log {
	l := &history.Log{}
	for i, s := range steps {
		at := clock.Instant(time.Duration(i) * time.Second)
		op := history.Op{
			Kind: history.Operation, Client: 1, Process: i + 1, Name: s.name, Status: s.status,
			Call: uint64(2*i + 1), Return: uint64(2*i + 2), CallAt: at, ReturnAt: at,
		}
		var err error
		if op.Args, err = history.ToJSON(s.in); err != nil {
			t.Fatal(err)
		}
		if op.Result, err = history.ToJSON(s.out); err != nil {
			t.Fatal(err)
		}
		l.Ops = append(l.Ops, op)
	}
	return l
}

func ok(name string, in Request, out Response) step { return step{name, in, out, history.OK} }

var progress = ok(Progress, Request{}, Response{})

func (s step) with(change func(*Request)) step {
	change(&s.in)
	return s
}

func event(value string, revision int64) Event {
	return Event{Revision: revision, Key: "k", Value: value}
}

func put(value string, revision int64) step {
	return ok(Put, Request{Key: "k", Value: value}, Response{Revision: revision, Events: []Event{event(value, revision)}})
}

func failedPut(value string, status history.Status) step {
	return step{Put, Request{Key: "k", Value: value}, Response{}, status}
}

// read is a Range that finds k, which has changed at every revision since 2.
func read(value string, revision int64) step {
	return ok(Range, Request{}, Response{Revision: revision, KVs: []KeyValue{{Key: "k", Value: value, Create: 2, Mod: revision, Version: revision - 1}}})
}

func watched(revision int64, events ...Event) step {
	return ok(Watch, Request{WatchID: 1, Revision: 2}, Response{Revision: revision, Events: events})
}

func hash(compacted int64, sum uint32) step {
	return ok(Hash, Request{Revision: 9}, Response{Compacted: compacted, Hash: sum})
}

func TestChecker(t *testing.T) {
	t.Parallel()
	a, b := event("a", 2), event("b", 3)
	grant := func(ttl int64) step { return ok(Grant, Request{TTL: ttl}, Response{Lease: 7}) }
	leased := put("a", 2).with(func(in *Request) { in.Lease = 7 })
	empty := ok(Range, Request{}, Response{Revision: 3})
	swap := ok(Txn, Request{Key: "k", Value: "b", IfMod: 2, Other: "j"}, Response{Revision: 3, Succeeded: true, Events: []Event{b}})
	serializable := func(in *Request) { in.Serializable = true }
	oldRead := func(value string) step {
		return ok(Get, Request{Key: "k", Revision: 2}, Response{Revision: 3, KVs: read(value, 2).out.KVs})
	}
	ofKey := func(key string) func(*Request) { return func(in *Request) { in.Key = key } }
	compact := ok(Compact, Request{Revision: 2}, Response{})
	canceled := ok(Watch, Request{WatchID: 1, Revision: 1}, Response{Compacted: 2})
	deleted := ok(Delete, Request{Key: "k"}, Response{Revision: 3, Events: []Event{{Revision: 3, Key: "k", Deleted: true}}})
	at3 := func(in *Request) { in.Revision = 3 }
	var timeouts []step
	for i := range 60 {
		timeouts = append(timeouts, failedPut(fmt.Sprint(i), history.Unknown))
	}
	for _, c := range []struct {
		name  string
		steps []step
		want  string // a signature, or "" to pass
	}{
		{"sequential", []step{put("a", 2), swap, read("b", 3)}, ""},
		{"unknown write takes effect late", []step{failedPut("b", history.Unknown), put("a", 2), read("b", 3)}, ""},
		{"unknown writes never take effect", append(timeouts, put("a", 2), read("a", 2)), ""},
		{"refused write takes effect", []step{failedPut("a", history.Fail), read("a", 2)}, "etcd-linearizable: a refused write took effect"},
		{"stale read", []step{put("a", 2), put("b", 3), read("a", 2)}, "etcd-linearizable: revision went back"},
		{"revision used twice", []step{put("a", 2), put("b", 2)}, "etcd-linearizable: revision made twice"},
		{"comparison ignored", []step{put("a", 2), swap.with(func(in *Request) { in.IfMod = 0 })}, "etcd-linearizable: no order explains a txn"},
		{"revocation deletes", []step{leased, ok(Revoke, Request{Lease: 7}, Response{Revision: 3}), empty}, ""},
		{"revocation does not delete", []step{leased, ok(Revoke, Request{Lease: 7}, Response{Revision: 2})}, "etcd-linearizable: no order explains a revoke"},
		{"lease expires", []step{grant(2), leased, empty, empty}, ""},
		{"lease expires early", []step{grant(9), leased, empty, empty}, "etcd-linearizable: no order explains a range"},
		{"revision lost", []step{put("a", 2), put("b", 3), read("a", 2)}, "etcd-durable: acknowledged write lost"},
		{"write replaced", []step{put("a", 2), read("b", 2)}, "etcd-durable: acknowledged write lost"},
		{"stale serializable read", []step{put("a", 2), put("b", 3), read("a", 2).with(serializable)}, ""},
		{"wrong serializable read", []step{put("a", 2), read("b", 2).with(serializable)}, "etcd-reads: wrong keys"},
		{"old read", []step{put("a", 2), put("b", 3), oldRead("a")}, ""},
		{"wrong old read", []step{put("a", 2), put("b", 3), oldRead("b")}, "etcd-reads: wrong keys"},
		{"complete watch", []step{put("a", 2), watched(3, a, b), watched(3)}, ""},
		{"gap", []step{watched(3, b)}, "etcd-watch: events skipped"},
		{"gap at a compaction", []step{compact, watched(3, b)}, "etcd-watch: events skipped; at the revision of a compaction"},
		{"duplicate", []step{watched(2, a), watched(2, a)}, "etcd-watch: went back"},
		{"early event", []step{watched(2, a).with(func(in *Request) { in.Revision = 3 })}, "etcd-watch: event before the start revision"},
		{"early event without a start revision", []step{watched(2, a).with(func(in *Request) { in.Revision, in.Current = 3, true })}, ""},
		{"early progress", []step{watched(2, a), watched(3)}, "etcd-watch: progress before events"},
		{"progress that was requested before the watch", []step{progress, watched(2)}, EarlierProgress},
		{"progress that was requested after the watch", []step{put("a", 2), progress, watched(2)}, "etcd-watch: progress before events"},
		{"early progress of an old watch", []step{progress, watched(2, a), watched(3)}, "etcd-watch: progress before events"},
		{"progress of an unchanged key", []step{put("a", 2), watched(2).with(ofKey("j"))}, ""},
		{"early progress of a key", []step{put("a", 2), watched(2).with(ofKey("k"))}, "etcd-watch: progress before events"},
		{"other value", []step{put("b", 2), watched(2, a)}, "etcd-watch: wrong events"},
		{"canceled by a compaction", []step{compact, canceled}, ""},
		{"canceled for no reason", []step{canceled}, "etcd-watch: canceled without a compaction"},
		{"blank members", []step{ok(Blank, Request{}, Response{})}, LostConfiguration},
		{"equal hashes", []step{hash(1, 5), hash(1, 5), hash(2, 6)}, ""},
		{"different hashes", []step{hash(1, 5), hash(1, 6)}, "etcd-hashes: hashes differ"},
		{"different hashes of an empty store", []step{put("a", 2), deleted, hash(3, 5).with(at3), hash(3, 6).with(at3)}, EmptyStoreHashes},
		{"different hashes of a key", []step{put("a", 2), put("b", 3), hash(3, 5).with(at3), hash(3, 6).with(at3)}, "etcd-hashes: hashes differ"},
		{"corrupt snapshot", []step{ok(Snapshot, Request{}, Response{Corrupt: true})}, "etcd-hashes: corrupt snapshot"},
	} {
		t.Run(c.name, func(t *testing.T) {
			got := Checker().Check(logOf(t, c.steps))
			found := slices.ContainsFunc(got.Findings, func(f outcome.Finding) bool { return f.Signature == c.want })
			if c.want == "" && got.Verdict != outcome.Pass || c.want != "" && !found {
				t.Errorf("want the finding %q, got %+v", c.want, got)
			}
		})
	}
}

// A search that tried every order of concurrent reads would reach its limit before it got to the wrong one.
func TestConcurrentReadsAreDecided(t *testing.T) {
	t.Parallel()
	l := logOf(t, slices.Concat([]step{put("a", 2)}, slices.Repeat([]step{read("a", 2)}, 50), []step{read("b", 2)}))
	for i := 1; i < len(l.Ops); i++ {
		l.Ops[i].Return, l.Ops[i].ReturnAt = uint64(1000+i), clock.Instant(time.Hour)
	}
	got := Checker().Check(l)
	if !slices.ContainsFunc(got.Findings, func(f outcome.Finding) bool { return f.Rule == linearizableRule }) {
		t.Errorf("want a finding of %s, got %+v", linearizableRule, got)
	}
}

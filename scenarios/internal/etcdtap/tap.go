package etcdtap

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
	"github.com/zoobreak/zoobreak/wire"
)

// The numbers of fields and the values of enumerations in etcd's rpc.proto and kv.proto.
const (
	responseHeader, headerCluster, headerRevision = 1, 1, 3

	txnCompare, txnSuccess, txnSucceeded, txnResponses = 1, 2, 2, 3
	compareTarget, compareKey, targetIsCreate          = 2, 3, 1
	opRange, opPut, putKey, putLease                   = 1, 2, 1, 3

	rangeKey, rangeEnd, rangeRevision, rangeOrder, rangeSortBy, rangeKVs = 1, 2, 4, 5, 6, 2
	rangeCountOnly, rangeMinMod, rangeMaxMod, rangeMinCreate             = 9, 10, 11, 12
	rangeMaxCreate, descending, byCreate                                 = 13, 2, 2

	watchCreate, watchEvents, eventType, eventKV, isDelete = 1, 11, 1, 2, 1
	kvKey, kvCreate, kvMod                                 = 1, 2, 3
)

// Observer sees the connections of all clients, because one client's replies show that the key of another is gone.
type Observer struct {
	Log  *history.Log
	keys []*queuedKey // the latest ones, oldest first
}

// maxKeys bounds the keys that each reply is compared with. A key that is forgotten only leaves a grant unchecked.
const maxKeys = 256

// queuedKey is a key with a lease that a client has created to wait for its turn.
type queuedKey struct {
	name             string
	client           int
	cluster, created int64
	gone             int64 // the least revision that is known not to have it, or 0
}

// Tap returns the observer of one connection of a client. It passes everything on to inner, which may be nil.
func (o *Observer) Tap(client int, inner socket.Tap) socket.Tap {
	return &tap{Observer: o, client: client, inner: inner, unseen: preface}
}

type tap struct {
	*Observer
	client int
	inner  socket.Tap

	unseen   string // the rest of the preface
	foreign  bool   // the connection is not HTTP/2
	out, in  direction
	requests map[uint32]message // the first of each stream that has not ended
}

func (t *tap) Sent(at clock.Instant, b []byte) {
	if t.inner != nil {
		t.inner.Sent(at, b)
	}
	n := min(len(b), len(t.unseen))
	if t.foreign = t.foreign || string(b[:n]) != t.unseen[:n]; t.foreign {
		return
	}
	t.unseen = t.unseen[n:]
	t.out.read(b[n:], t.request, func(uint32) {})
}

func (t *tap) request(stream uint32, m message) {
	if t.requests == nil {
		t.requests = map[uint32]message{}
	}
	if t.requests[stream] == nil {
		t.requests[stream] = slices.Clone(m)
	}
}

func (t *tap) Got(at clock.Instant, b []byte) {
	if t.inner != nil {
		t.inner.Got(at, b)
	}
	if !t.foreign {
		t.in.read(b, func(stream uint32, m message) { t.reply(at, t.requests[stream], m) }, func(stream uint32) { delete(t.requests, stream) })
	}
}

func (t *tap) Broken(at clock.Instant) {
	if t.inner != nil {
		t.inner.Broken(at)
	}
}

// reply is a message of the server, with what its header says.
type reply struct {
	message
	at                clock.Instant
	cluster, revision int64
}

func (t *tap) reply(at clock.Instant, request, m message) {
	header := m.part(responseHeader)
	switch r := (reply{m, at, header.number(headerCluster), header.number(headerRevision)}); {
	case r.revision == 0:
	case asksForPredecessor(request):
		t.predecessor(request, r)
	case joinsQueue(request):
		t.joined(request, r)
	case request.part(watchCreate) != nil:
		t.watched(r)
	}
}

// joinsQueue recognizes a transaction that creates a key with a lease, unless it exists.
func joinsQueue(txn message) bool {
	compare, put := txn.part(txnCompare), txn.part(txnSuccess).part(opPut)
	return compare.number(compareTarget) == targetIsCreate && put.number(putLease) != 0 && string(put.part(putKey)) == string(compare.part(compareKey))
}

func (t *tap) joined(txn message, r reply) {
	k := &queuedKey{name: string(txn.part(txnCompare).part(compareKey)), client: t.client, cluster: r.cluster, created: r.revision}
	if r.number(txnSucceeded) == 0 { // it exists, and the reply has it
		k.created = r.part(txnResponses).part(opRange).part(rangeKVs).number(kvCreate)
	}
	t.keys = append(t.keys[max(len(t.keys)+1-maxKeys, 0):], k)
	t.record(r.at, history.KeyQueued, k, k.created)
}

// asksForPredecessor recognizes a read of the current state for the newest key of a range up to some revision.
func asksForPredecessor(q message) bool {
	unusual := q.number(rangeRevision) | q.number(rangeCountOnly) | q.number(rangeMinMod) | q.number(rangeMaxMod) | q.number(rangeMinCreate)
	return unusual == 0 && q.number(rangeMaxCreate) > 0 && q.number(rangeOrder) == descending && q.number(rangeSortBy) == byCreate
}

// predecessor notes that no key is left between the one in the reply and that of the client.
func (t *tap) predecessor(q message, r reply) {
	from, to, limit := string(q.part(rangeKey)), string(q.part(rangeEnd)), q.number(rangeMaxCreate)
	newest := r.part(rangeKVs).number(kvCreate)
	for _, k := range t.keys {
		switch {
		case k.cluster != r.cluster || k.name < from || k.name >= to:
		case newest < k.created && k.created <= limit:
			t.isGone(k, r, r.revision)
		case newest == 0 && k.created == limit+1 && k.client == t.client:
			t.record(r.at, history.KeyFirst, k, r.revision)
		}
	}
}

func (t *tap) watched(r reply) {
	r.each(watchEvents, func(_ int64, event message) {
		kv := event.part(eventKV)
		for _, k := range t.keys {
			if k.cluster == r.cluster && event.number(eventType) == isDelete && k.name == string(kv.part(kvKey)) {
				t.isGone(k, r, kv.number(kvMod))
			}
		}
	})
}

// isGone takes a revision without the key. A member that lags may answer from before the key was created.
func (t *tap) isGone(k *queuedKey, r reply, revision int64) {
	if k.created != 0 && revision > k.created && (k.gone == 0 || revision < k.gone) {
		k.gone = revision
		t.record(r.at, history.KeyGone, k, revision)
	}
}

func (t *tap) record(at clock.Instant, kind history.ServiceEventKind, k *queuedKey, revision int64) {
	event := &history.ServiceEvent{Kind: kind, Revision: revision, Created: k.created}
	t.Log.Fact(history.Fact{Kind: history.ServiceActed, At: at, Client: k.client, Path: wire.Path(strings.ToValidUTF8(k.name, "?")), Service: event})
}

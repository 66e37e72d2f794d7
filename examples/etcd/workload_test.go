package etcd

import (
	"context"
	"fmt"
	"math"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/zoobreak/zoobreak/examples/etcd/guarantees"
	"github.com/zoobreak/zoobreak/zootest"
)

const (
	// meanGap makes three clients offer about 50 operations a second.
	meanGap = 60 * time.Millisecond
	// leaseTTL is in seconds. The checkers assume that no lease expires, even if a clock jumps.
	leaseTTL = 100_000_000
)

// swarm is the mix of operations of one run. Leaving kinds out reaches states that a uniform mix rarely does.
type swarm struct {
	once  sync.Once
	names []string // each as often as its weight
	keys  int
}

func (s *swarm) draw(r *rand.Rand) {
	s.names, s.keys = []string{guarantees.Put, guarantees.Put}, 2+r.IntN(7)
	for _, kind := range []struct {
		name      string
		maxWeight int
	}{
		{guarantees.Put, 20}, {guarantees.Get, 20}, {guarantees.Range, 20}, {guarantees.Delete, 10}, {guarantees.Txn, 20},
		{grant, 6}, {compact, 2}, {defragment, 1}, {guarantees.Hash, 1},
	} {
		if r.IntN(3) > 0 {
			for range 1 + r.IntN(kind.maxWeight) {
				s.names = append(s.names, kind.name)
			}
		}
	}
}

func random(p *zootest.Process, purpose string) *rand.Rand {
	return rand.New(rand.NewPCG(p.Seed().Of(purpose).Uint64(), uint64(p.Instance())))
}

// worker does one operation at a time.
type worker struct {
	*recorder
	mix      *swarm
	rand     *rand.Rand
	revision atomic.Int64     // the highest that it has seen
	mods     map[string]int64 // the last revision at which it saw each key change
	lease    int64            // 0 if it has none
}

// workload is the program of a client: a worker and a watcher. Half of the clients use one member only,
// so that a member that is cut off still gets requests.
func workload(p *zootest.Process, client *clientv3.Client) {
	w := &worker{recorder: newRecorder(p, client), mix: zootest.Shared[swarm](p), rand: random(p, "worker"), mods: map[string]int64{}}
	w.mix.once.Do(func() { w.mix.draw(random(p, "swarm")) })
	if endpoints := Endpoints(p); w.rand.IntN(2) == 0 {
		client.SetEndpoints(endpoints[p.Instance()%len(endpoints)])
	}
	ctx, cancel := context.WithCancel(p.Context())
	var watcher sync.WaitGroup
	watcher.Go(func() { watchAll(ctx, newRecorder(p, client), &w.revision) })
	for p.Running() {
		w.step(ctx)
		time.Sleep(time.Duration(w.rand.Int64N(int64(2 * meanGap))))
	}
	cancel()
	watcher.Wait()
}

// watchAll opens one watch after another. Each resumes the last one, starts near the given revision,
// or starts at the first revision that the history lacks.
func watchAll(ctx context.Context, r *recorder, revision *atomic.Int64) {
	rand := random(r.p, "watcher")
	for from := int64(firstChange); ctx.Err() == nil; time.Sleep(meanGap) {
		one, cancel := context.WithTimeout(ctx, time.Duration(200+rand.IntN(6000))*time.Millisecond)
		from = r.watch(one, from, math.MaxInt64)
		cancel()
		switch rand.IntN(3) {
		case 0:
			from = max(firstChange, revision.Load()+5-rand.Int64N(50))
		case 1:
			from = covered(r.p).firstMissing()
		}
	}
}

// step does one drawn operation. Errors are in the history, and the checkers judge them.
func (w *worker) step(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, time.Duration(200+w.rand.IntN(1800))*time.Millisecond)
	defer cancel()
	endpoints := Endpoints(w.p)
	switch name := w.mix.names[w.rand.IntN(len(w.mix.names))]; name {
	case grant:
		w.grantOrRevoke(ctx)
	case compact:
		revision := max(1, min(covered(w.p).firstMissing(), w.revision.Load()-w.rand.Int64N(20)))
		w.record(compact, request{From: revision}, func() (response, error) {
			_, err := w.client.Compact(ctx, revision)
			return response{Compacted: revision}, err
		})
	case defragment:
		endpoint := endpoints[w.rand.IntN(len(endpoints))]
		w.record(defragment, request{Member: endpoint}, func() (response, error) {
			_, err := w.client.Defragment(ctx, endpoint)
			return response{}, err
		})
	case guarantees.Hash:
		for _, endpoint := range endpoints {
			w.hash(ctx, endpoint, max(1, w.revision.Load()))
		}
	default:
		out, _ := w.kv(ctx, name, w.request(name))
		w.learn(out)
	}
}

func (w *worker) request(name string) (in request) {
	key := w.rand.IntN(w.mix.keys)
	if name != guarantees.Range {
		in.Key = fmt.Sprint("k", key)
	}
	if name == guarantees.Put || name == guarantees.Txn {
		in.Value, in.Lease = fmt.Sprint("v", newID(w.p)), w.lease
	}
	if name == guarantees.Txn {
		in.ModRevision, in.Other = w.mods[in.Key], fmt.Sprint("k", (key+1)%w.mix.keys)
	}
	return in
}

func (w *worker) learn(out response) {
	w.revision.Store(max(w.revision.Load(), out.Revision))
	if len(out.KVs) == 0 && len(out.Events) == 0 {
		clear(w.mods) // so that a transaction on a deleted key can succeed
	}
	for _, kv := range out.KVs {
		w.mods[kv.Key] = kv.Mod
	}
	for _, e := range out.Events {
		if w.mods[e.Key] = e.Revision; e.Deleted {
			delete(w.mods, e.Key)
		}
	}
}

func (w *worker) grantOrRevoke(ctx context.Context) {
	if lease := w.lease; lease != 0 {
		w.lease = 0
		w.record(guarantees.Revoke, request{Lease: lease}, func() (response, error) {
			reply, err := w.client.Revoke(ctx, clientv3.LeaseID(lease))
			if err != nil {
				return response{}, err
			}
			return response{Revision: reply.Header.Revision}, nil
		})
		return
	}
	w.record(grant, request{}, func() (response, error) {
		reply, err := w.client.Grant(ctx, leaseTTL)
		if err != nil {
			return response{}, err
		}
		w.lease = int64(reply.ID)
		return response{Revision: reply.Revision}, nil
	})
}

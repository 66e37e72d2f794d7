//go:build zoobreak_exact

package kubernetes

import (
	"context"
	"errors"
	"net/http"
	"sync/atomic"
	"testing"
	"time"

	"github.com/go-logr/logr"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	coordination "k8s.io/client-go/kubernetes/typed/coordination/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/leaderelection"
	"k8s.io/client-go/tools/leaderelection/resourcelock"
	"k8s.io/klog/v2"

	"github.com/zoobreak/zoobreak/zootest"
)

const leaseDuration = 6 * time.Second

// A leader that is paused for longer than its lease wakes up and overwrites its successor's update.
func TestAPausedLeaderLosesAnUpdate(t *testing.T) {
	hunt(t, false, zootest.Expect("ME-effect: update lost after lease expiry"))
}

func TestFencingByLeaseTransitions(t *testing.T) {
	hunt(t, true, zootest.Seeds(50),
		zootest.Accept("ME-belief: overlap after lease expiry", "a paused leader cannot notice in time; the database checks tokens"))
}

func hunt(t *testing.T, fenced bool, options ...zootest.Option) {
	zootest.HuntCluster(t, zootest.Cluster{
		Servers: []zootest.Role{{Name: "apiserver", Count: 1, Run: apiServer}},
		Clients: []zootest.Role{{Name: "controller", Count: 2, Run: func(p *zootest.Process) { controller(p, fenced) }}},
		Timeout: leaseDuration, Duration: 30 * time.Second, Settle: 15 * time.Second, ClientPauses: true,
	}, options...)
}

// controller stands for election until the run ends.
func controller(p *zootest.Process, fenced bool) {
	transport := &http.Transport{}
	defer transport.CloseIdleConnections()
	config := &rest.Config{Host: "http://apiserver:8080", Transport: transport, Timeout: 2 * time.Second}
	config.ContentType = "application/json"
	lock := &recordedLock{p: p, Interface: &resourcelock.LeaseLock{
		LeaseMeta:  metav1.ObjectMeta{Namespace: "default", Name: "controller"},
		Client:     coordination.NewForConfigOrDie(config),
		LockConfig: resourcelock.ResourceLockConfig{Identity: p.Name()},
	}}
	ctx := klog.NewContext(p.Context(), logr.FromSlogHandler(p.Logger().Handler()).V(4))
	working := make(chan struct{}, 1) // client-go does not wait for the work of the term before
	for p.Running() {
		leaderelection.RunOrDie(ctx, leaderelection.LeaderElectionConfig{
			Lock: lock, LeaseDuration: leaseDuration, RenewDeadline: 4 * time.Second, RetryPeriod: time.Second,
			Callbacks: leaderelection.LeaderCallbacks{OnStoppedLeading: func() {}, OnStartedLeading: func(ctx context.Context) {
				token := lock.token.Load()
				working <- struct{}{}
				defer func() { <-working }()
				p.Acquired(token)
				defer p.Released()
				for ctx.Err() == nil {
					increment(ctx, p, token, fenced)
				}
			}},
		})
	}
}

// recordedLock records each renewal of the lease, and keeps a fencing token: the Lease counts its changes of holder.
type recordedLock struct {
	resourcelock.Interface
	p     *zootest.Process
	token atomic.Int64
}

func (l *recordedLock) Create(ctx context.Context, r resourcelock.LeaderElectionRecord) error {
	return l.write(ctx, r, l.Interface.Create)
}

func (l *recordedLock) Update(ctx context.Context, r resourcelock.LeaderElectionRecord) error {
	return l.write(ctx, r, l.Interface.Update)
}

func (l *recordedLock) write(ctx context.Context, r resourcelock.LeaderElectionRecord, send func(context.Context, resourcelock.LeaderElectionRecord) error) error {
	granted := l.p.Lease(leaseDuration)
	err := send(ctx, r)
	if err == nil {
		granted()
		l.token.Store(int64(r.LeaderTransitions) + 1)
	}
	return err
}

// row is what the leader changes, in a database.
type row struct{ value, token int64 }

var errStale = errors.New("a later leader has used this row")

// increment reads the row and writes it back. With fencing, each access first checks the token and then stores it.
func increment(ctx context.Context, p *zootest.Process, token int64, fenced bool) {
	r, read := zootest.Shared[row](p), int64(0)
	access := func(do func()) func() error {
		return func() error {
			if fenced && token < r.token {
				return errStale
			}
			r.token = token
			do()
			return nil
		}
	}
	err := p.QueryContext(ctx, "row", access(func() { read = r.value }))
	time.Sleep(200 * time.Millisecond)
	if err == nil {
		err = p.EffectContext(ctx, "row", access(func() { r.value = read + 1 }))
	}
	if err != nil {
		p.Printf("increment: %v", err)
	}
}

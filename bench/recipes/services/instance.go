package services

import (
	"context"
	"errors"
	"net"
	"net/http"
	"reflect"
	"sync"
	"time"

	"github.com/go-zookeeper/zk"

	"github.com/zoobreak/zoobreak/bench/recipes/coord"
)

// Config is what an instance of either service needs.
type Config struct {
	ID             string // unique among the instances, and without blanks
	Servers        []string
	SessionTimeout time.Duration
	RetryPause     time.Duration
	Dial           zk.Dialer
	Listener       net.Listener // for the HTTP API
	Log            zk.Logger
	Mistakes       []coord.Mistake
}

var openACL = zk.WorldACL(zk.PermAll)

// errDone ends a reconcile loop.
var errDone = errors.New("done")

// instance is one process of a service. The library opens a new session after an expiry.
type instance struct {
	Config
	conn *zk.Conn

	mu          sync.Mutex
	reconnected chan struct{} // closed and replaced at each new connection
}

// connect returns nil if ctx ends first. The library looks up the servers' names at once, and fails if DNS is away.
func connect(ctx context.Context, c Config) *instance {
	in := &instance{Config: c, reconnected: make(chan struct{})}
	for ; ctx.Err() == nil; time.Sleep(c.RetryPause) {
		conn, _, err := zk.Connect(c.Servers, c.SessionTimeout, zk.WithDialer(c.Dial), zk.WithLogger(c.Log), zk.WithEventCallback(in.onEvent))
		if err == nil {
			in.conn = conn
			return in
		}
		c.Log.Printf("will retry: %v", err)
	}
	return nil
}

func (in *instance) onEvent(e zk.Event) {
	if e.Type != zk.EventSession || e.State != zk.StateHasSession {
		return
	}
	in.mu.Lock()
	defer in.mu.Unlock()
	close(in.reconnected)
	in.reconnected = make(chan struct{})
}

func (in *instance) nextConnection() <-chan struct{} {
	in.mu.Lock()
	defer in.mu.Unlock()
	return in.reconnected
}

// run creates the service's nodes, and then serves the API and runs each loop until ctx ends.
func (in *instance) run(ctx context.Context, layout []*zk.CreateRequest, api http.Handler, loops ...func(*watches) error) error {
	defer in.conn.Close()
	in.reconcile(ctx, func(*watches) error {
		for _, node := range layout {
			if err := in.ensure(node); err != nil {
				return err
			}
		}
		return errDone
	})
	server := &http.Server{Handler: api}
	var tasks sync.WaitGroup
	defer tasks.Wait()
	for _, step := range loops {
		tasks.Go(func() { in.reconcile(ctx, step) })
	}
	context.AfterFunc(ctx, func() { server.Close() })
	return ignore(server.Serve(in.Listener), http.ErrServerClosed)
}

// reconcile calls step again after an error, when a watch that it set fires, and after a reconnect, at which the library can lose events.
func (in *instance) reconcile(ctx context.Context, step func(*watches) error) {
	for ctx.Err() == nil {
		w := &watches{conn: in.conn}
		wakeOn(w, ctx.Done())
		wakeOn(w, in.nextConnection())
		switch err := step(w); {
		case errors.Is(err, errDone):
			return
		case err != nil:
			in.Log.Printf("will retry: %v", err)
			time.Sleep(in.RetryPause)
		default:
			reflect.Select(w.cases)
		}
	}
}

func (in *instance) ensure(node *zk.CreateRequest) error {
	_, err := in.conn.Create(node.Path, node.Data, node.Flags, node.Acl)
	return ignore(err, zk.ErrNodeExists)
}

func (in *instance) owns(stat *zk.Stat) bool {
	return stat.EphemeralOwner != 0 && stat.EphemeralOwner == in.conn.SessionID()
}

// watches reads nodes, and collects the channels that announce their next change.
type watches struct {
	conn  *zk.Conn
	cases []reflect.SelectCase
}

func wakeOn[T any](w *watches, c <-chan T) {
	w.cases = append(w.cases, reflect.SelectCase{Dir: reflect.SelectRecv, Chan: reflect.ValueOf(c)})
}

func (w *watches) get(node string) ([]byte, *zk.Stat, error) {
	data, stat, changed, err := w.conn.GetW(node)
	wakeOn(w, changed)
	return data, stat, err
}

func (w *watches) children(node string) ([]string, error) {
	names, _, changed, err := w.conn.ChildrenW(node)
	wakeOn(w, changed)
	return names, err
}

func create(node, data string, flags int32) *zk.CreateRequest {
	return &zk.CreateRequest{Path: node, Data: []byte(data), Acl: openACL, Flags: flags}
}

func set(node, data string, version int32) *zk.SetDataRequest {
	return &zk.SetDataRequest{Path: node, Data: []byte(data), Version: version}
}

func ignore(err, harmless error) error {
	if errors.Is(err, harmless) {
		return nil
	}
	return err
}

// handle answers 503 to a request that fails, so that the caller tries again.
func handle(serve func(*http.Request) error) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if err := serve(r); err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
		}
	}
}

package zooserver

import (
	"context"
	"errors"
	"fmt"
	"net"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/zoobreak/zoobreak/net/memnet"
	"github.com/zoobreak/zoobreak/node"
	"github.com/zoobreak/zoobreak/node/quorum"
	"github.com/zoobreak/zoobreak/server"
	"github.com/zoobreak/zoobreak/server/control"
	"github.com/zoobreak/zoobreak/server/faults"
	"github.com/zoobreak/zoobreak/wire"
)

// Ensemble is servers that run in this process. It may be used from every goroutine.
//
// A call that cannot be what the test means, such as a fault of an operation that there is
// not, fails the test at once; without a test, and on a goroutine that is not the test's, which
// cannot end it, it panics.
type Ensemble struct {
	cfg     settings
	memory  *memnet.Network
	members *quorum.Config // nil: one server, alone
	menu    *faults.Menu
	control *control.Control
	servers []*Server
	t       testing.TB // nil: there is no test
}

// Fault is a fault that was asked for.
type Fault = faults.Fault

// Spec says what a fault waits for and what it does.
type Spec = faults.Spec

// The kinds of faults that a Spec can be.
const (
	LoseReply  = faults.LoseReply
	DelayWatch = faults.DelayWatch
)

// Tree is a snapshot of the service; its String is made for golden files.
type Tree = control.Tree

// Session is what the service knows of a session.
type Session = control.Session

// Start starts servers for a test, which serve clients when it returns, and end with the
// test.
func Start(t testing.TB, options ...Option) *Ensemble {
	t.Helper()
	e, err := Open(options...)
	if err != nil {
		t.Fatalf("zooserver: %v", err)
	}
	e.t = t
	t.Cleanup(func() {
		t.Helper()
		e.report()
		if err := e.Close(); err != nil {
			t.Errorf("zooserver: %v", err)
		}
	})
	return e
}

// Open is Start where there is no test: in TestMain, or a program. Close ends what it starts.
func Open(options ...Option) (*Ensemble, error) {
	e := &Ensemble{cfg: settings{servers: 1}, memory: memnet.New(), menu: faults.NewMenu()}
	for _, o := range options {
		o(&e.cfg)
	}
	if n := e.cfg.servers; n < 1 || n > 50 {
		return nil, fmt.Errorf("an ensemble has 1 to 50 servers, not %d", n)
	}
	e.control = control.New(e.menu, e.processes)
	if err := e.open(); err != nil {
		e.Close()
		return nil, err
	}
	return e, nil
}

func (e *Ensemble) open() (err error) {
	if e.members, err = e.ensemble(); err != nil {
		return err
	}
	for id := 1; id <= e.cfg.servers; id++ {
		s := newServer(e, id)
		e.servers = append(e.servers, s)
		if err := s.begin(); err != nil {
			return err
		}
	}
	return e.Ready(context.Background())
}

// patience is how long servers may take to serve.
const patience = time.Minute

// Ready waits until one server leads, and every server that runs and is not paused follows it
// and serves clients. Start and Restart have waited.
func (e *Ensemble) Ready(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	leader, err := e.leader(ctx)
	if err != nil {
		return err
	}
	st, err := leader.runs.Status()
	if err != nil {
		return err
	}
	for _, s := range e.awake() {
		if err := s.follows(ctx, st.Epoch); err != nil {
			return err
		}
	}
	return nil
}

// awake returns the servers that run and are not paused.
func (e *Ensemble) awake() (all []running) {
	for _, s := range e.servers {
		if runs := s.process(); runs != nil && !runs.Paused() {
			all = append(all, running{s, runs})
		}
	}
	return all
}

// leader waits until a server leads.
func (e *Ensemble) leader(ctx context.Context) (found running, err error) {
	all := e.awake()
	if len(all) == 0 {
		return found, errors.New("no running server can lead")
	}
	ctx, cancel := context.WithCancel(ctx)
	leaders, over := make(chan running, len(all)), sync.WaitGroup{}
	for _, s := range all {
		over.Go(func() {
			if s.runs.Await(ctx, leads) == nil {
				leaders <- s
			}
		})
	}
	defer over.Wait()
	defer cancel()
	select {
	case found = <-leaders:
		return found, nil
	case <-ctx.Done():
		return found, fmt.Errorf("none of the %d running servers leads: %w", len(all), ctx.Err())
	}
}

func leads(s node.Status) bool { return s.Role == node.Leading && s.Serving }

// Close ends all servers; what they had is gone.
func (e *Ensemble) Close() error {
	var first error
	for _, s := range e.servers {
		if err := s.Stop(); err != nil && first == nil {
			first = err
		}
	}
	return first
}

// processes returns the servers that run.
func (e *Ensemble) processes() (all []*server.Server) {
	for _, s := range e.servers {
		if r := s.process(); r != nil {
			all = append(all, r)
		}
	}
	return all
}

// report fails a test that has asked for a fault in vain: it has not tested what it was written for.
func (e *Ensemble) report() {
	e.t.Helper()
	for _, f := range e.menu.Unfired() {
		e.t.Errorf("zooserver: %v; correct it, or call Withdraw if it need not fire", f)
	}
}

// must ends a test that asks for what cannot be.
func (e *Ensemble) must(err error) {
	if err == nil {
		return
	}
	if e.t != nil {
		e.t.Helper()
		if ofTesting() {
			e.t.Fatalf("zooserver: %v", err)
		}
		e.t.Errorf("zooserver: %v", err)
	}
	panic("zooserver: " + err.Error())
}

// ofTesting reports whether this goroutine is that of a test. On another one Fatalf ends only
// that goroutine, for which the test may wait for ever.
func ofTesting() bool {
	pcs := make([]uintptr, 100)
	for skip := 1; ; skip += len(pcs) {
		n := runtime.Callers(skip, pcs)
		frames := runtime.CallersFrames(pcs[:n])
		for more := n > 0; more; {
			var f runtime.Frame
			f, more = frames.Next()
			if strings.HasPrefix(f.Function, "testing.") {
				return true
			}
		}
		if n < len(pcs) {
			return false
		}
	}
}

// Addrs returns where clients connect, one address for each server.
func (e *Ensemble) Addrs() (all []string) {
	for _, s := range e.servers {
		all = append(all, s.Addr())
	}
	return all
}

// ConnectString returns the addresses as most clients take them, with commas between.
func (e *Ensemble) ConnectString() string { return strings.Join(e.Addrs(), ",") }

// Dial connects to one of Addrs, in memory or over loopback. It is a Dialer of
// github.com/go-zookeeper/zk: zk.WithDialer(z.Dial).
func (e *Ensemble) Dial(network, address string, timeout time.Duration) (net.Conn, error) {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	if e.cfg.inMemory {
		c, err := e.memory.DialContext(ctx, address)
		if err != nil {
			return nil, err // not a nil connection in an interface
		}
		return c, nil
	}
	var d net.Dialer
	return d.DialContext(ctx, network, address)
}

// Server returns a server, by its number from 1.
func (e *Ensemble) Server(id int) *Server {
	if id < 1 || id > len(e.servers) {
		e.must(fmt.Errorf("there is no server %d; there are 1 to %d", id, len(e.servers)))
	}
	return e.servers[id-1]
}

// Leader returns the server that leads; it waits while none does. One that is paused is not
// asked.
func (e *Ensemble) Leader() *Server {
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	s, err := e.leader(ctx)
	e.must(err)
	return s.Server
}

// ExpireSession makes the service end a session now, as if its client had been silent for too
// long. When it returns, its ephemeral nodes are gone on every server, and their watchers have
// been told; the client is disconnected, connects again, and learns that its session has
// expired (-112).
func (e *Ensemble) ExpireSession(id int64) error {
	return e.control.ExpireSession(wire.SessionID(id))
}

// Disconnect ends the connection of a session, which goes on: the client connects again.
func (e *Ensemble) Disconnect(id int64) error { return e.control.Disconnect(wire.SessionID(id)) }

// LoseReply makes the service lose a reply: the nth one from now on, counted from 1, to an
// operation on a path. The operation takes effect, and the client sees its connection end
// instead of the reply; so it cannot know. What is refused is not counted.
//
// The operation has its name in the protocol, such as "create", "setData" or "multi"; "*" is
// all. In the path * stands for any text without a slash and ** for any; the nodes of a lock
// recipe, whose names nobody knows before, are "/lock/*".
func (e *Ensemble) LoseReply(op, path string, nth int) *Fault {
	if nth < 1 {
		e.must(fmt.Errorf("LoseReply: there is no reply number %d; the first is 1", nth))
	}
	return e.Arm(Spec{Kind: LoseReply, Op: op, Path: path, Nth: nth})
}

// DelayWatch makes the next watch event about a path come late, and with it all that the
// server sends to that client behind it: no client reads a change before it hears of it. A
// delay that is long for the session's timeout makes the client give up the connection.
func (e *Ensemble) DelayWatch(path string, d time.Duration) *Fault {
	return e.Arm(Spec{Kind: DelayWatch, Path: path, Delay: span(d)})
}

// Arm asks for a fault with all that can be said of it.
func (e *Ensemble) Arm(s Spec) *Fault {
	f, err := e.control.Arm(s)
	e.must(err)
	return f
}

// Faults returns all faults that were asked for.
func (e *Ensemble) Faults() []*Fault { return e.control.Faults() }

// Pause stops all servers for a while, as a long collection of garbage would: nothing is
// answered or expired, and what was due is late. It returns when all of them stand still.
func (e *Ensemble) Pause(d time.Duration) { e.must(e.control.Pause(d)) }

// Resume ends all pauses.
func (e *Ensemble) Resume() { e.control.Resume() }

// Tree returns what there is in the service, as the leader has it.
func (e *Ensemble) Tree() Tree {
	t, err := e.control.Tree()
	e.must(err)
	return t
}

// Sessions returns all sessions, with their ephemeral nodes and where their clients are.
func (e *Ensemble) Sessions() []Session {
	all, err := e.control.Sessions()
	e.must(err)
	return all
}

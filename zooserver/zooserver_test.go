package zooserver_test

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"runtime"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/internal/testkit/testcert"
	"github.com/zoobreak/zoobreak/server"
	"github.com/zoobreak/zoobreak/zooserver"
)

// bound is how long what must happen may take.
const bound = 30 * time.Second

type quiet struct{}

func (quiet) Printf(string, ...any) {}

// client is an unmodified client library, and what it says of its session.
type client struct {
	*zk.Conn
	t      testing.TB
	events chan zk.Event // room for all: the library's own channel drops what does not fit
}

func connect(t testing.TB, z *zooserver.Ensemble, addrs ...string) *client {
	t.Helper()
	if len(addrs) == 0 {
		addrs = z.Addrs()
	}
	x := &client{t: t, events: make(chan zk.Event, 1000)}
	note := zk.WithEventCallback(func(ev zk.Event) { x.events <- ev })
	c, _, err := zk.Connect(addrs, 20*time.Second, zk.WithDialer(z.Dial), zk.WithLogger(quiet{}), note)
	require.NoError(t, err)
	t.Cleanup(c.Close)
	x.Conn = c
	x.until(zk.StateHasSession)
	return x
}

// until waits for a state of the session.
func (c *client) until(s zk.State) {
	c.t.Helper()
	for end := time.After(bound); ; {
		select {
		case ev := <-c.events:
			if ev.Type == zk.EventSession && ev.State == s {
				return
			}
		case <-end:
			require.Fail(c.t, "the session is never", s.String())
		}
	}
}

func (c *client) create(path string, flags int32) {
	c.t.Helper()
	_, err := c.Create(path, nil, flags, zk.WorldACL(zk.PermAll))
	require.NoError(c.t, err)
}

// receive fails the test if nothing arrives within bound.
func receive[T any](t testing.TB, c <-chan T) (value T) {
	t.Helper()
	select {
	case value = <-c:
	case <-time.After(bound):
		t.Fatalf("nothing arrived within %v", bound)
	}
	return value
}

func fired(t testing.TB, f *zooserver.Fault) {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), bound)
	defer cancel()
	require.NoError(t, f.Wait(ctx))
}

// patient keeps the servers from taking a stall of the machine for the failure of a peer.
var patient = zooserver.Configure(func(c *server.Config) { c.InitLimit, c.SyncLimit = int(bound/c.Tick), int(bound/c.Tick) })

// worlds are the ways to start that every test of clients is told in; under -short two.
var worlds = map[string][]zooserver.Option{
	"one on loopback":   nil,
	"one in memory":     {zooserver.InMemory()},
	"three on loopback": {zooserver.Servers(3)},
	"three in memory":   {zooserver.Servers(3), zooserver.InMemory()},
}

func everywhere(t *testing.T, story func(t *testing.T, z *zooserver.Ensemble)) {
	t.Parallel()
	for name, options := range worlds {
		if testing.Short() && (name == "one in memory" || name == "three on loopback") {
			continue
		}
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			story(t, zooserver.Start(t, append(options, patient)...))
		})
	}
}

func TestAClientIsServed(t *testing.T) {
	everywhere(t, func(t *testing.T, z *zooserver.Ensemble) {
		c := connect(t, z)
		c.create("/a", 0)
		c.create("/a/e", zk.FlagEphemeral)
		_, err := c.Set("/a", []byte("x"), 0)
		require.NoError(t, err)
		require.Equal(t, "/a \"x\" version 1\n/a/e ephemeral of 1\n", z.Tree().String())
		all := z.Sessions()
		require.Len(t, all, 1)
		require.Equal(t, c.SessionID(), int64(all[0].ID))
		require.Equal(t, 20*time.Second, all[0].Timeout, "what the client asked for")
		require.Equal(t, "/a/e", string(all[0].Ephemerals[0]))
		require.NotEmpty(t, all[0].Client)
		require.Equal(t, strings.Join(z.Addrs(), ","), z.ConnectString())
		require.NotNil(t, z.Leader())
	})
}

// The other clients see the ephemeral node go, and the client itself hears of -112.
func TestExpireSession(t *testing.T) {
	slowtest.Mark(t)
	everywhere(t, func(t *testing.T, z *zooserver.Ensemble) {
		a, b := connect(t, z), connect(t, z)
		a.create("/e", zk.FlagEphemeral)
		_, err := b.Sync("/e")
		require.NoError(t, err)
		_, _, gone, err := b.ExistsW("/e")
		require.NoError(t, err)
		session := a.SessionID()
		require.NoError(t, z.ExpireSession(session))
		require.Empty(t, z.Tree().String(), "it is gone when the call returns")
		for id := 1; id <= len(z.Addrs()); id++ {
			require.Empty(t, z.Server(id).Tree().String(), "on every server")
		}
		require.Equal(t, zk.EventNodeDeleted, receive(t, gone).Type)
		a.until(zk.StateExpired)
		a.until(zk.StateHasSession)
		require.NotEqual(t, session, a.SessionID())
		require.ErrorContains(t, z.ExpireSession(session), fmt.Sprintf("there is no session 0x%x; there are 0x", uint64(session)))
		require.ErrorContains(t, z.ExpireSession(1), "there is no session 0x1; there are 0x")
	})
}

func TestDisconnect(t *testing.T) {
	slowtest.Mark(t)
	everywhere(t, func(t *testing.T, z *zooserver.Ensemble) {
		c := connect(t, z)
		c.create("/e", zk.FlagEphemeral)
		session := c.SessionID()
		require.NoError(t, z.Disconnect(session))
		c.until(zk.StateDisconnected)
		c.until(zk.StateHasSession)
		require.Equal(t, session, c.SessionID(), "the session goes on")
		require.Equal(t, "/e ephemeral of 1\n", z.Tree().String())
		require.ErrorContains(t, z.Disconnect(7), "there is no session 0x7; there are 0x")
	})
}

// The write is there, its client does not know, and everything else goes on.
func TestLoseReply(t *testing.T) {
	slowtest.Mark(t)
	everywhere(t, func(t *testing.T, z *zooserver.Ensemble) {
		a, b := connect(t, z), connect(t, z)
		a.create("/jobs", 0)
		_, err := b.Sync("/jobs")
		require.NoError(t, err)
		lost := z.LoseReply("create", "/jobs/*", 2)
		a.create("/jobs/1", 0)
		select {
		case <-lost.Fired():
			require.Fail(t, "it was to be the second")
		default:
		}
		_, err = b.Create("/jobs/1", nil, 0, zk.WorldACL(zk.PermAll))
		require.ErrorIs(t, err, zk.ErrNodeExists, "what is refused is not counted")
		_, err = b.Create("/jobs/s-", nil, zk.FlagSequence, zk.WorldACL(zk.PermAll))
		require.ErrorIs(t, err, zk.ErrConnectionClosed)
		fired(t, lost)
		require.Equal(t, "/jobs\n/jobs/1\n/jobs/s-0000000001\n", z.Tree().String())
		did := lost.Firings()
		require.Len(t, did, 1)
		require.Equal(t, b.SessionID(), int64(did[0].Session))
		require.Equal(t, "/jobs/s-0000000001", string(did[0].Path))
		require.Equal(t, "create", did[0].What)
		b.until(zk.StateHasSession)
		b.create("/jobs/2", 0)
		require.Len(t, lost.Firings(), 1, "once")
	})
}

// What a lost reply is to other operations: a transaction, a read, and a session that its
// client has never heard of.
func TestLoseReplyOfOtherOperations(t *testing.T) {
	slowtest.Mark(t)
	t.Parallel()
	z := zooserver.Start(t, zooserver.InMemory())
	c := connect(t, z)
	lost := z.LoseReply("multi", "/b", 1)
	acl := zk.WorldACL(zk.PermAll)
	_, err := c.Multi(&zk.CreateRequest{Path: "/a", Acl: acl}, &zk.DeleteRequest{Path: "/none"}, &zk.CreateRequest{Path: "/b", Acl: acl})
	require.ErrorIs(t, err, zk.ErrNoNode, "it had no effect, and is not counted")
	_, err = c.Multi(&zk.CreateRequest{Path: "/a", Acl: acl}, &zk.CreateRequest{Path: "/b", Acl: acl})
	require.ErrorIs(t, err, zk.ErrConnectionClosed)
	fired(t, lost)
	require.Equal(t, "/a\n/b\n", z.Tree().String())

	c.until(zk.StateHasSession)
	lost = z.LoseReply("getChildren", "/", 1)
	_, _, err = c.Children("/")
	require.ErrorIs(t, err, zk.ErrConnectionClosed)
	fired(t, lost)

	lost = z.LoseReply("createSession", "", 1)
	connect(t, z)
	fired(t, lost)
	require.Len(t, z.Sessions(), 3, "one of them belongs to nobody")
}

// The event is late, and so is what comes behind it; other clients hear of it in time.
func TestDelayWatch(t *testing.T) {
	slowtest.Mark(t)
	everywhere(t, func(t *testing.T, z *zooserver.Ensemble) {
		a, b := connect(t, z), connect(t, z, z.Addrs()[0])
		b.create("/n", 0)
		_, _, seen, err := b.GetW("/n")
		require.NoError(t, err)
		const delay = 300 * time.Millisecond
		late := z.DelayWatch("/n", delay)
		start := time.Now()
		_, err = a.Set("/n", []byte("1"), 0)
		require.NoError(t, err)
		fired(t, late)
		data, _, err := b.Get("/n")
		require.NoError(t, err)
		require.Equal(t, "1", string(data))
		select {
		case ev := <-seen:
			require.Equal(t, zk.EventNodeDataChanged, ev.Type)
		default:
			require.Fail(t, "a client has read what it has not heard of")
		}
		require.GreaterOrEqual(t, time.Since(start), delay)
		require.Equal(t, b.SessionID(), int64(late.Firings()[0].Session))
		require.Equal(t, "dataChanged", late.Firings()[0].What)

		_, _, seen, err = b.GetW("/n")
		require.NoError(t, err)
		_, err = a.Set("/n", []byte("2"), 1)
		require.NoError(t, err)
		receive(t, seen)
		require.Len(t, late.Firings(), 1, "once")
	})
}

// One of two watchers can be meant.
func TestAFaultOfOneSession(t *testing.T) {
	slowtest.Mark(t)
	t.Parallel()
	z := zooserver.Start(t, zooserver.InMemory())
	a, b := connect(t, z), connect(t, z)
	a.create("/n", 0)
	_, _, hears, err := a.GetW("/n")
	require.NoError(t, err)
	_, _, _, err = b.GetW("/n")
	require.NoError(t, err)
	all := z.Sessions()
	require.Equal(t, b.SessionID(), int64(all[1].ID))
	late := z.Arm(zooserver.Spec{Kind: zooserver.DelayWatch, Path: "/n", Session: all[1].ID, Delay: 1 << 40})
	_, err = a.Set("/n", nil, 0)
	require.NoError(t, err)
	receive(t, hears)
	fired(t, late)
	require.Equal(t, all[1].ID, late.Firings()[0].Session)
}

func TestPause(t *testing.T) {
	everywhere(t, func(t *testing.T, z *zooserver.Ensemble) {
		c := connect(t, z)
		z.Pause(time.Hour)
		done := make(chan error, 1)
		go func() {
			_, err := c.Create("/a", nil, 0, zk.WorldACL(zk.PermAll))
			done <- err
		}()
		select {
		case err := <-done:
			require.Fail(t, "it is answered while all stand still", "%v", err)
		case <-time.After(50 * time.Millisecond):
		}
		z.Resume()
		z.Pause(time.Hour) // that is refused unless the first is over
		z.Resume()
		require.NoError(t, receive(t, done))
		z.Pause(10 * time.Millisecond)
		_, _, err := c.Get("/a")
		require.NoError(t, err, "it ends by itself")
	})
}

// Whatever was acknowledged, and every session, outlives the server; its address stays.
func TestRestart(t *testing.T) {
	slowtest.Mark(t)
	everywhere(t, func(t *testing.T, z *zooserver.Ensemble) {
		c := connect(t, z)
		c.create("/e", zk.FlagEphemeral)
		before := z.Addrs()
		session := c.SessionID()
		for id := range before {
			require.NoError(t, z.Server(id+1).Restart())
		}
		require.Equal(t, before, z.Addrs())
		require.NoError(t, z.Ready(context.Background()))
		_, _, err := c.Get("/e")
		for err != nil { // its connection may still be the old one
			c.until(zk.StateHasSession)
			_, _, err = c.Get("/e")
		}
		require.Equal(t, session, c.SessionID())
		require.ErrorContains(t, z.Server(1).Start(), "server 1 is already running")
	})
}

// The majority goes on without one, and a minority does not.
func TestStop(t *testing.T) {
	slowtest.Mark(t)
	t.Parallel()
	z := zooserver.Start(t, zooserver.Servers(3), zooserver.InMemory())
	c := connect(t, z)
	old := z.Leader()
	require.NoError(t, old.Stop())
	require.NoError(t, old.Stop(), "twice is once")
	_, err := c.Create("/a", nil, 0, zk.WorldACL(zk.PermAll))
	for err != nil && !errors.Is(err, zk.ErrNodeExists) { // only the reply may have been lost
		c.until(zk.StateHasSession)
		_, err = c.Create("/a", nil, 0, zk.WorldACL(zk.PermAll))
	}
	require.NotEqual(t, old.ID(), z.Leader().ID())
	require.NoError(t, old.Start())
	require.Equal(t, "/a\n", z.Leader().Tree().String())
}

func TestTLS(t *testing.T) {
	t.Parallel()
	a, err := testcert.New()
	require.NoError(t, err)
	cert, err := a.Issue("server")
	require.NoError(t, err)
	for name, options := range worlds {
		t.Run(name, func(t *testing.T) {
			z := zooserver.Start(t, append(options, zooserver.TLS(&tls.Config{Certificates: []tls.Certificate{cert}}))...)
			dial := func(network, at string, wait time.Duration) (net.Conn, error) {
				c, err := z.Dial(network, at, wait)
				if err != nil {
					return nil, err
				}
				return tls.Client(c, &tls.Config{RootCAs: a.Pool(), ServerName: "localhost"}), nil
			}
			c, _, err := zk.Connect(z.Addrs(), bound, zk.WithDialer(dial), zk.WithLogger(quiet{}))
			require.NoError(t, err)
			defer c.Close()
			_, err = c.Create("/a", nil, 0, zk.WorldACL(zk.PermAll))
			require.NoError(t, err)
		})
	}
}

// What ends leaves no goroutine, whatever was under way.
func TestNothingIsLeft(t *testing.T) {
	before := runtime.NumGoroutine()
	for _, options := range worlds {
		z, err := zooserver.Open(options...)
		require.NoError(t, err)
		c, _, err := zk.Connect(z.Addrs(), bound, zk.WithDialer(z.Dial), zk.WithLogger(quiet{}))
		require.NoError(t, err)
		_, err = c.Create("/a", nil, 0, zk.WorldACL(zk.PermAll))
		require.NoError(t, err)
		_, _, _, err = c.GetW("/a")
		require.NoError(t, err)
		late := z.DelayWatch("/a", time.Hour)
		answered := make(chan error, 1)
		go func() {
			_, err := c.Set("/a", nil, 0)
			answered <- err
		}()
		fired(t, late)
		z.Pause(time.Hour)
		addrs := z.Addrs()
		require.NoError(t, z.Close())
		require.NoError(t, z.Close(), "twice is once")
		for _, at := range addrs {
			_, err := z.Dial("tcp", at, bound)
			require.ErrorContains(t, err, "refused")
		}
		c.Close()
		require.Error(t, receive(t, answered), "its reply was behind the event")
	}
	for end := time.Now().Add(bound); runtime.NumGoroutine() > before && time.Now().Before(end); {
		runtime.Gosched()
	}
	if now := runtime.NumGoroutine(); now > before {
		stacks := make([]byte, 1<<20)
		require.Fail(t, "goroutines are left", "%d before, %d now:\n%s", before, now, stacks[:runtime.Stack(stacks, true)])
	}
}

// Who asks for the leader while one is elected waits for it, and is told if none can be.
func TestTheLeaderIsWaitedFor(t *testing.T) {
	synctest.Test(t, waitForTheLeader) // on the real clock, a busy machine would cause elections of its own
}

func waitForTheLeader(t *testing.T) {
	impatient := zooserver.Configure(func(c *server.Config) { c.SyncLimit = 10 })
	z, err := zooserver.Open(zooserver.Servers(3), zooserver.InMemory(), impatient)
	require.NoError(t, err)
	defer z.Close()
	old := z.Leader()
	old.Pause(time.Hour)
	next := z.Leader()
	require.NotEqual(t, old.ID(), next.ID(), "the others give a leader up that stands still")
	require.NoError(t, z.Ready(context.Background()))
	z.Resume()
	for id := 1; id <= 3; id++ {
		require.NoError(t, z.Server(id).Stop())
	}
	require.ErrorContains(t, z.Ready(context.Background()), "no running server can lead")
	require.PanicsWithValue(t, "zooserver: no running server can lead", func() { z.Leader() })
	require.PanicsWithValue(t, "zooserver: there is no server 4; there are 1 to 3", func() { z.Server(4) })
	require.PanicsWithValue(t, "zooserver: server 1 is not running, so it has no tree", func() { z.Server(1).Tree() })
	require.PanicsWithValue(t, "zooserver: no server leads at present", func() { z.Tree() })
	require.PanicsWithValue(t, "zooserver: LoseReply: there is no reply number 0; the first is 1", func() { z.LoseReply("create", "/a", 0) })
}

func TestWhatCannotBeStarted(t *testing.T) {
	for want, o := range map[string]zooserver.Option{
		"an ensemble has 1 to 50 servers, not 0": zooserver.Servers(0),
		"the shortest session timeout, 2h0m0s":   zooserver.Configure(func(c *server.Config) { c.MinSession = 2 * time.Hour }),
	} {
		_, err := zooserver.Open(o)
		require.ErrorContains(t, err, want)
	}
}

// Where clients connect is asked for while a server stops and starts. (The race detector judges.)
func TestAddressesAreForEverybody(t *testing.T) {
	t.Parallel()
	z := zooserver.Start(t)
	addrs, over := z.ConnectString(), make(chan struct{})
	go func() {
		defer close(over)
		for range 3 {
			z.Server(1).Restart()
		}
	}()
	for ended := false; !ended; {
		select {
		case <-over:
			ended = true
		default:
			require.Equal(t, addrs, z.ConnectString())
			require.Equal(t, addrs, z.Server(1).Addr())
		}
	}
}

// Who asks for what cannot be ends the test, on its own goroutine; on another one that would
// end nothing but the goroutine, and is a panic.
func TestWhatCannotBeOnAnotherGoroutine(t *testing.T) {
	t.Parallel()
	o := &told{TB: t}
	z := zooserver.Start(o, zooserver.InMemory())
	said := make(chan any)
	go func() {
		defer func() { said <- recover() }()
		z.Server(9)
	}()
	sentence := "zooserver: there is no server 9; there are 1 to 1"
	require.Equal(t, sentence, <-said)
	require.Equal(t, []string{sentence}, o.failed)
	require.PanicsWithValue(t, "FailNow", func() { z.Server(9) })
	require.Equal(t, []string{sentence}, o.ended)
	for _, f := range o.cleanup {
		f()
	}
}

// told is a test that is only asked what it was told.
type told struct {
	testing.TB
	failed, ended []string
	cleanup       []func()
}

// Fatalf ends the test: a panic is what can be looked at.
func (o *told) Fatalf(f string, a ...any) {
	o.ended = append(o.ended, fmt.Sprintf(f, a...))
	panic("FailNow")
}

func (o *told) Helper()                   {}
func (o *told) Cleanup(f func())          { o.cleanup = append(o.cleanup, f) }
func (o *told) Errorf(f string, a ...any) { o.failed = append(o.failed, fmt.Sprintf(f, a...)) }

// A fault that never fired fails the test. One that did, or that was withdrawn, does not.
func TestFaultsInVainAreReported(t *testing.T) {
	slowtest.Mark(t)
	t.Parallel()
	o := &told{TB: t}
	z := zooserver.Start(o, zooserver.InMemory())
	z.LoseReply("create", "/never", 1)
	z.LoseReply("create", "/withdrawn", 1).Withdraw()
	z.LoseReply("createSession", "", 1)
	connect(t, z)
	for _, f := range o.cleanup {
		f()
	}
	require.Len(t, o.failed, 1)
	require.Contains(t, o.failed[0], "zooserver: lose-reply create /never: never fired (0 matched)")
}

package zk

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"fmt"
	"net"
	"time"

	gozk "github.com/go-zookeeper/zk"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/client/realtime"
)

// Lacks names the methods that return ErrUnimplemented, in lower case.
func Lacks() []string {
	return []string{"multiread", "addwatch", "ephemerals", "descendants", "whoami", "remove"}
}

// Config is what a client is told once.
type Config struct {
	Servers []string
	Timeout time.Duration
	Dialer  gozk.Dialer // nil: that of the library
	Logger  gozk.Logger // nil: nobody reads it
}

// Client implements client.Client.
type Client struct {
	rt     *realtime.Runtime
	conn   *gozk.Conn
	handle *client.Handle
	cfg    Config
	name   string
	nonces uint64
	live   []*watch
	closed bool
	gone   chan struct{} // closed by Close
}

var _ client.Client = (*Client)(nil)

type silent struct{}

func (silent) Printf(string, ...any) {}

// Connect returns a client, which connects by itself. It is for tasks of the program.
func Connect(rt *realtime.Runtime, cfg Config) (*Client, error) {
	var b [8]byte
	rand.Read(b[:]) // never fails
	c := &Client{rt: rt, cfg: cfg, handle: client.NewHandle(rt), name: hex.EncodeToString(b[:]), gone: make(chan struct{})}
	if cfg.Logger == nil {
		cfg.Logger = silent{}
	}
	if cfg.Dialer == nil {
		cfg.Dialer = net.DialTimeout
	}
	conn, _, err := gozk.Connect(cfg.Servers, cfg.Timeout,
		gozk.WithLogger(cfg.Logger), gozk.WithLogInfo(false), gozk.WithDialer(cfg.Dialer), gozk.WithEventCallback(c.listen))
	if err != nil {
		return nil, fmt.Errorf("zk: %w", err)
	}
	c.conn = conn
	go func() {
		select {
		case <-c.gone:
		case <-rt.Ended():
			conn.Close()
		}
	}()
	return c, nil
}

// listen hears what the library says of its session, on a goroutine of the library's. What it
// says of nodes comes by the watches.
func (c *Client) listen(ev gozk.Event) {
	if ev.Type == gozk.EventSession {
		c.rt.Post(func() { c.changed(ev.State) })
	}
}

func (c *Client) changed(to gozk.State) {
	switch to {
	case gozk.StateHasSession:
		c.handle.Granted(client.SessionID(c.conn.SessionID()), c.cfg.Timeout)
		c.handle.Become(client.Connected)
	case gozk.StateDisconnected:
		if c.handle.State() == client.Connected && !c.closed {
			c.handle.Become(client.Disconnected)
			c.rt.Spawn("lost session", c.loseInTime)
		}
	case gozk.StateExpired:
		c.handle.Become(client.Expired)
		c.handle = client.NewHandle(c.rt)
	}
}

// loseInTime gives up counting on a session that is disconnected for its timeout. What was
// heard last, and when, the library does not say.
func (c *Client) loseInTime() {
	h := c.handle
	if h.State() != client.Disconnected {
		return
	}
	if changed, err := h.Changed().WaitUntil(context.Background(), c.rt.Now().Add(c.cfg.Timeout)); !changed && err == nil {
		h.Lose()
	}
}

// Runtime implements client.Client.
func (c *Client) Runtime() client.Runtime { return c.rt }

// Session implements client.Client.
func (c *Client) Session() client.Session { return c.handle }

// Nonce implements client.Client.
func (c *Client) Nonce() string {
	c.nonces++
	return fmt.Sprintf("%s%x", c.name, c.nonces)
}

// request is what errors say of a call.
type request struct {
	op    string
	path  client.Path
	write bool
}

func (r request) ended(why error, unknown bool) error {
	return &client.Error{Op: r.op, Path: r.path, Cause: why, Unknown: unknown}
}

// call lets the library make a call, on a goroutine, while the task that waits for it has
// handed over. In between, other tasks run.
func call[T any](ctx context.Context, c *Client, r request, make func() (T, error)) (T, error) {
	var none T
	if err := c.refuse(ctx, r); err != nil {
		return none, err
	}
	pending := client.NewCall[T](c.rt, r.op+" "+string(r.path))
	go func() {
		value, err := make()
		c.rt.Post(func() { pending.Complete(value, err) })
	}()
	value, err := pending.Wait(ctx)
	switch {
	case err == nil:
		return value, nil
	case !pending.Done():
		return none, r.ended(err, r.write)
	}
	return value, r.translate(err)
}

// refuse says why a call is not made at all.
func (c *Client) refuse(ctx context.Context, r request) error {
	switch {
	case c.rt.Stopped():
		return r.ended(client.ErrStopped, false)
	case ctx.Err() != nil:
		return r.ended(ctx.Err(), false)
	case c.closed:
		return r.ended(client.ErrClosed, false)
	}
	return nil
}

// done is a call without a result.
func done(make func() error) func() (struct{}, error) {
	return func() (struct{}, error) { return struct{}{}, make() }
}

// Close implements client.Client.
func (c *Client) Close(ctx context.Context) error {
	r := request{"close", "", true}
	if err := c.refuse(ctx, r); err != nil {
		return err
	}
	_, err := call(ctx, c, r, done(func() error { c.conn.Close(); return nil }))
	if !c.closed { // by another task meanwhile
		close(c.gone)
	}
	c.closed = true
	c.handle.Become(client.Closed)
	c.endWatches()
	return err
}

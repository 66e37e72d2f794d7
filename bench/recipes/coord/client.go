package coord

import (
	"context"
	"errors"
	"path"
	"sync"
	"time"

	"github.com/go-zookeeper/zk"
)

const retryPause = 100 * time.Millisecond

// sessionTimeout is a variable so that the benchmark can compare timeouts.
var sessionTimeout = 4 * time.Second

var openACL = zk.WorldACL(zk.PermAll)

// errAgain makes retry call its function again without a pause.
var errAgain = errors.New("look again")

// Client is a connection that the recipes share. The library opens a new session after an expiry.
type Client struct {
	conn    *zk.Conn
	id      string
	mistake Mistake
	tickets int

	mu   sync.Mutex
	down chan struct{}
}

// Connect returns a client. No other process may ever have the same id.
func Connect(servers []string, id string, dial zk.Dialer, log zk.Logger, mistake Mistake) (*Client, error) {
	c := &Client{id: id, mistake: mistake, down: make(chan struct{})}
	conn, _, err := zk.Connect(servers, sessionTimeout, zk.WithDialer(dial), zk.WithLogger(log), zk.WithEventCallback(c.onEvent))
	c.conn = conn
	return c, err
}

// Close ends the session.
func (c *Client) Close() { c.conn.Close() }

func (c *Client) onEvent(e zk.Event) {
	if e.Type != zk.EventSession || e.State != zk.StateDisconnected {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	close(c.down)
	c.down = make(chan struct{})
}

// nextDisconnect returns a channel that is closed when the connection next breaks.
func (c *Client) nextDisconnect() <-chan struct{} {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.down
}

func (c *Client) owns(stat *zk.Stat) bool { return stat.EphemeralOwner == c.conn.SessionID() }

// create creates a node, and its parents if they are missing.
func (c *Client) create(node string, flags int32) (string, error) {
	created, err := c.conn.Create(node, nil, flags, openACL)
	if !errors.Is(err, zk.ErrNoNode) {
		return created, err
	}
	if err := c.ensure(path.Dir(node), 0); err != nil {
		return "", err
	}
	return c.conn.Create(node, nil, flags, openACL)
}

// ensure creates a node unless it exists.
func (c *Client) ensure(node string, flags int32) error {
	_, err := c.create(node, flags)
	return ignore(err, zk.ErrNodeExists)
}

// remove deletes a node unless it is gone.
func (c *Client) remove(node string) error { return ignore(c.conn.Delete(node, -1), zk.ErrNoNode) }

func ignore(err, harmless error) error {
	if errors.Is(err, harmless) {
		return nil
	}
	return err
}

// retry calls attempt until it succeeds or ctx ends.
func retry(ctx context.Context, attempt func() error) error {
	for ctx.Err() == nil {
		err := attempt()
		if err == nil {
			return nil
		}
		if !errors.Is(err, errAgain) {
			sleep(ctx, retryPause)
		}
	}
	return ctx.Err()
}

func sleep(ctx context.Context, d time.Duration) {
	select {
	case <-time.After(d):
	case <-ctx.Done():
	}
}

// await returns the event of a watch, or the zero event if ctx ends first.
func await(ctx context.Context, watch <-chan zk.Event) zk.Event {
	select {
	case e := <-watch:
		return e
	case <-ctx.Done():
		return zk.Event{}
	}
}

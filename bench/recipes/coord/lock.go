package coord

import (
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/go-zookeeper/zk"
)

// The name of a ticket begins with its mode.
const (
	readMode  = "read"
	writeMode = "write"
)

// Grant is a lock that is held.
type Grant struct {
	Token  int64           // for fencing: it grows from ticket to ticket
	Lost   <-chan struct{} // closed when the connection breaks; the holder must then stop
	ticket *ticket
}

// Lock takes the lock at dir exclusively. It gives up after the timeout, unless that is zero.
func (c *Client) Lock(ctx context.Context, dir string, timeout time.Duration) (*Grant, error) {
	return c.newTicket(dir, writeMode).acquire(ctx, timeout)
}

// RLock is Lock for a reader, which shares the lock with other readers.
func (c *Client) RLock(ctx context.Context, dir string, timeout time.Duration) (*Grant, error) {
	return c.newTicket(dir, readMode).acquire(ctx, timeout)
}

// Unlock releases the lock.
func (g *Grant) Unlock(ctx context.Context) error {
	if g.ticket.mistake == lockUnlocksOnce {
		return g.ticket.withdraw()
	}
	return retry(ctx, g.ticket.withdraw)
}

func (t *ticket) acquire(ctx context.Context, timeout time.Duration) (*Grant, error) {
	waiting := ctx
	if timeout > 0 {
		var cancel context.CancelFunc
		waiting, cancel = context.WithTimeout(ctx, timeout)
		defer cancel()
	}
	grant := &Grant{ticket: t}
	err := retry(waiting, func() error {
		grant.Lost = t.nextDisconnect()
		return t.advance(waiting)
	})
	if err != nil {
		return nil, errors.Join(err, t.giveUp(ctx))
	}
	number, err := strconv.ParseInt(sequence(t.name), 10, 64)
	grant.Token = number + 1
	return grant, err
}

func (t *ticket) giveUp(ctx context.Context) error {
	switch t.mistake {
	case lockKeepsNodeOnTimeout:
		return nil
	case lockCleansUpOnce:
		return t.withdraw()
	}
	return retry(ctx, t.withdraw)
}

// advance returns nil if the ticket has the lock. Otherwise it waits for one change of the line.
func (t *ticket) advance(ctx context.Context) error {
	if err := t.enqueue(); err != nil {
		return err
	}
	line, err := t.line()
	if err != nil {
		return err
	}
	place := slices.Index(line, t.name)
	if blocker := t.blocker(line, max(place, 0)); blocker != "" {
		return t.awaitDeletion(ctx, t.dir+"/"+blocker)
	}
	if t.mistake == lockTrustsItsNode {
		return nil
	}
	exists, stat, err := t.conn.Exists(t.node())
	if err == nil && (place < 0 || !exists || !t.owns(stat)) {
		t.name = "" // its session has expired
		return errAgain
	}
	return err
}

// blocker returns the nearest ticket before a place that conflicts with this one.
func (t *ticket) blocker(line []string, place int) string {
	reader := strings.HasPrefix(t.prefix, readMode)
	ahead := line[:place]
	switch {
	case reader && t.mistake == readerAwaitsLaterWriters:
		ahead = line
	case reader && t.mistake == readerWatchesLastWriter && slices.ContainsFunc(ahead, isWriter):
		ahead = line
	case reader && t.mistake == readerSeesOnlyPredecessor:
		ahead = line[max(place-1, 0):place]
	}
	for _, name := range slices.Backward(ahead) {
		if isWriter(name) || !reader && t.mistake != writerIgnoresReaders {
			return name
		}
	}
	return ""
}

func isWriter(name string) bool { return strings.HasPrefix(name, writeMode) }

// watchNode uses getData, which leaves no watch on a node that is gone. A lock that waits for such a node needs exists.
func (t *ticket) watchNode(node string) (exists bool, watch <-chan zk.Event, err error) {
	if t.mistake == lockAwaitsMissingNode {
		exists, _, watch, err = t.conn.ExistsW(node)
		return exists, watch, err
	}
	_, _, watch, err = t.conn.GetW(node)
	return err == nil, watch, ignore(err, zk.ErrNoNode)
}

func (t *ticket) awaitDeletion(ctx context.Context, node string) error {
	exists, watch, err := t.watchNode(node)
	if err != nil {
		return err
	}
	if !exists && t.mistake != lockAwaitsMissingNode {
		return errAgain
	}
	deleted := await(ctx, watch).Type == zk.EventNodeDeleted
	switch {
	case deleted && t.mistake == lockTrustsOneEvent:
		return nil
	case !deleted && t.mistake == lockAwaitsOnlyDeletion:
		<-ctx.Done()
	}
	return errAgain
}

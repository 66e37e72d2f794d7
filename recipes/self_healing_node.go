package recipes

import (
	"bytes"
	"context"
	"errors"

	"github.com/zoobreak/zoobreak/client"
)

// SelfHealingNode is an ephemeral node that is there as long as its program wants it.
//
//	PATH   ephemeral, with the data; of nobody else: name it by who you are
//
// Guarantee: while there is a connection, the node is there again some time after it went, with
// the data of the last Set; and after a Close that returns nil it is gone, and stays so.
//
// An ephemeral node ends with its session, and a client that begins another one (Policy) does
// not make it again (B22). So a task looks at what is there, does the one thing that is
// missing, and looks again, until nothing is; then it waits for a change. Whatever happened,
// and whichever answer was lost, is all the same to it.
//
// A node under the path that another session owns is of a former life of the program: it stays
// until that session ends, and then ours takes its place (B05).
//
// Errors: connection losses it survives, and the end of a session if its client begins another
// one. If not, or if the service refuses the node, Lost fires: make a new one with a new client.
type SelfHealingNode struct {
	c      client.Client
	path   client.Path
	data   []byte
	there  client.Trigger
	lost   client.Trigger
	wake   context.CancelFunc // ends the wait for a change
	keeper client.Task
	closed bool
	err    error
}

// OpenSelfHealingNode returns when the node is there.
func OpenSelfHealingNode(ctx context.Context, c client.Client, path client.Path, data []byte) (*SelfHealingNode, error) {
	rt := c.Runtime()
	n := &SelfHealingNode{c: c, path: path, data: data, there: rt.NewSignal("made " + string(path)), lost: rt.NewSignal("lost " + string(path))}
	n.keeper = rt.Spawn("keep "+string(path), n.keep)
	err := n.there.Wait(ctx)
	if err == nil {
		err = n.err
	}
	if err != nil {
		n.close() // E9
		return nil, err
	}
	return n, nil
}

// Lost fires when the node will not be made again although nobody has closed it.
func (n *SelfHealingNode) Lost() client.Signal { return n.lost }

// Set replaces the data, in the node as soon as that is possible.
func (n *SelfHealingNode) Set(data []byte) {
	n.data = data
	n.look()
}

// Close removes the node. If ctx ends first, that goes on without the caller.
func (n *SelfHealingNode) Close(ctx context.Context) error { return n.close().Wait(ctx) }

// close removes the node when nobody makes it any more: a create that is still on its way would
// bring it back (CURATOR-164).
func (n *SelfHealingNode) close() client.Task {
	n.closed = true
	n.look()
	return insist(n.c, "remove "+string(n.path), func(ctx context.Context) error {
		n.keeper.Wait(ctx)
		return n.remove(ctx)
	})
}

// remove deletes the node if it is ours. Sync comes first: the answer to its create may have been lost, and
// the server that is asked now may not know of it yet (B02).
func (n *SelfHealingNode) remove(ctx context.Context) error {
	if err := n.c.Sync(ctx, n.path); err != nil {
		return err
	}
	stat, there, err := n.c.Exists(ctx, n.path)
	if err != nil || !there || stat.EphemeralOwner != n.c.Session().ID() {
		return err
	}
	return ignore(n.c.Delete(ctx, n.path, client.AnyVersion), client.ErrNoNode)
}

// look lets the keeper look at what is there.
func (n *SelfHealingNode) look() {
	if n.wake != nil {
		n.wake()
	}
}

func (n *SelfHealingNode) keep() {
	ctx := context.Background()
	for !n.closed && n.err == nil {
		waiting, wake := context.WithCancel(ctx)
		n.wake = wake
		w, err := n.mend(ctx)
		switch {
		case w != nil:
			awaitChange(waiting, n.c, n.c.Session(), w)
		case dead(n.c):
			n.err = client.ErrSessionExpired
		case err != nil && !passing(err):
			n.err = err
		case err != nil && n.c.Runtime().Sleep(ctx, pause) != nil:
			return
		}
		wake()
	}
	if n.err != nil && !n.closed {
		n.lost.Fire()
	}
	n.there.Fire()
}

// passing reports whether an error says nothing about the next try: what was there has changed,
// the connection broke, or the session is another one.
func passing(err error) bool {
	for _, harmless := range []error{client.ErrNoNode, client.ErrNodeExists, client.ErrBadVersion, client.ErrSessionExpired} {
		if errors.Is(err, harmless) {
			return true
		}
	}
	return client.Retryable(err)
}

// mend does one thing that is missing, or returns a watch over the node if there is nothing to
// do for us.
func (n *SelfHealingNode) mend(ctx context.Context) (client.Watch, error) {
	session := n.c.Session()
	data, stat, w, err := n.c.GetW(ctx, n.path)
	switch {
	case errors.Is(err, client.ErrNoNode):
		return nil, n.make(ctx, session)
	case err != nil:
		return nil, err
	case stat.EphemeralOwner != session.ID():
		return w, nil
	case !bytes.Equal(data, n.data):
		forget(n.c.Runtime(), w)
		_, err := n.c.Set(ctx, n.path, n.data, stat.Version)
		return nil, err
	}
	n.there.Fire()
	return w, nil
}

func (n *SelfHealingNode) make(ctx context.Context, session client.Session) error {
	_, _, err := n.c.Create(ctx, n.path, n.data, client.Ephemeral)
	if errors.Is(err, client.ErrNoNode) {
		return makeDir(ctx, n.c, session, n.path.Parent()) // E8
	}
	return err
}

package recipes

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/client"
)

// ErrPlaceLost is what a recipe returns to who waited, when its node is gone though the
// session is not: somebody has removed it. Whoever is behind it may have gone on.
var ErrPlaceLost = errors.New("recipes: our place in the queue is gone")

// place is a node of ours in a queue: ephemeral and sequential, named by a nonce, so that it
// can be found when the answer to its create is lost.
//
//	DIR/NONCE-KIND-0000000042
type place struct {
	c       client.Client
	session client.Session // which owns it
	dir     client.Path
	prefix  string      // of its name: NONCE-KIND-
	name    string      // "" while nobody knows
	token   client.Zxid // when it was created: greater than that of everybody before it; 0 while nobody knows
	parting []client.Op // done at the instant at which it leaves
}

// takePlace joins the queue. If it fails, it leaves nothing there.
func takePlace(ctx context.Context, c client.Client, dir client.Path, kind string, data []byte) (*place, error) {
	p := &place{c: c, session: c.Session(), dir: dir, prefix: c.Nonce() + "-" + kind + "-"}
	for {
		counted, receipt := client.WithReceipt(ctx)
		path, stat, err := c.Create(counted, join(dir, p.prefix), data, client.EphemeralSequential)
		switch {
		case err == nil && receipt.Tries <= 1:
			err = p.is(path.Base(), stat)
		case err == nil, errors.Is(err, client.ErrUnknownOutcome):
			err = p.find(ctx) // E1; a client that repeats writes may have made two (B01)
		case errors.Is(err, client.ErrNoNode):
			err = makeDir(ctx, c, p.session, dir) // E8
		case client.Retryable(err):
			err = rest(ctx, c, p.session)
		}
		switch {
		case err != nil:
			p.abandon() // E9: what is not known to have failed may have taken effect
			return nil, err
		case p.name != "":
			return p, nil
		}
	}
}

// is says which node the place is. It must be of the session in which all the rest will be
// done: in another one the recipe would wait in a queue, and own nothing in it (B03, E6).
func (p *place) is(name string, stat client.Stat) error {
	p.name, p.token = name, stat.Czxid
	if stat.EphemeralOwner != p.session.ID() {
		return client.ErrSessionExpired
	}
	return nil
}

// find settles a create of unknown outcome. Of several nodes that it has made the first is the
// place, and the others would be in its way.
func (p *place) find(ctx context.Context) error {
	return again(ctx, p.c, p.session, func() error {
		ours, err := p.ours(ctx)
		if err != nil || len(ours) == 0 {
			return err
		}
		if err := p.removeAll(ctx, ours[1:]); err != nil {
			return err
		}
		name := ours[0].name
		stat, there, err := p.c.Exists(ctx, join(p.dir, name))
		if err != nil || !there {
			return err
		}
		return p.is(name, stat)
	})
}

// ours returns the nodes that have our nonce. Sync comes first: without it, the server that is
// asked may not know yet of what another has proposed (B02).
func (p *place) ours(ctx context.Context) ([]contender, error) {
	if err := p.c.Sync(ctx, p.dir); err != nil {
		return nil, err
	}
	names, _, err := p.c.Children(ctx, p.dir)
	names = slices.DeleteFunc(names, func(n string) bool { return !strings.HasPrefix(n, p.prefix) })
	return contenders(names), ignore(err, client.ErrNoNode)
}

// removeAll deletes what is ours and not the place.
func (p *place) removeAll(ctx context.Context, nodes []contender) error {
	for _, x := range nodes {
		if err := ignore(p.c.Delete(ctx, join(p.dir, x.name), client.AnyVersion), client.ErrNoNode); err != nil {
			return err
		}
	}
	return nil
}

// leave removes the node. When it returns nil, the place is free. If it fails, because ctx
// ends or the service refuses, the removal goes on without the caller.
func (p *place) leave(ctx context.Context) error {
	err := again(ctx, p.c, p.session, func() error { return p.remove(ctx) })
	if err != nil && !over(p.c, p.session) {
		p.abandon()
		return err
	}
	return nil // the node is gone, or goes with its session
}

// abandon removes the node, however long that takes: everybody behind it waits for it.
func (p *place) abandon() { insist(p.c, "leave "+string(p.dir), p.remove) }

// remove deletes the node, or whatever a create of unknown outcome has left of it (E3).
func (p *place) remove(ctx context.Context) error {
	if p.name == "" {
		if err := p.find(ctx); err != nil || p.name == "" {
			return err
		}
	}
	if p.parting != nil {
		_, err := p.c.Multi(ctx, append(slices.Clip(p.parting), client.Delete(p.path(), client.AnyVersion))...)
		if !errors.Is(err, client.ErrNoNode) {
			return err
		}
		// Either we have left already, or there is nothing to say goodbye to.
	}
	return ignore(p.c.Delete(ctx, p.path(), client.AnyVersion), client.ErrNoNode)
}

func (p *place) path() client.Path { return join(p.dir, p.name) }

// look returns who is in the directory, in the order of arrival, and where in it we are.
func (p *place) look(ctx context.Context) (queue []contender, mine int, err error) {
	err = again(ctx, p.c, p.session, func() error {
		names, _, err := p.c.Children(ctx, p.dir)
		queue = contenders(names)
		return err
	})
	mine, err = p.in(queue, err)
	return queue, mine, err
}

// lookW is look, with a watch for the next change.
func (p *place) lookW(ctx context.Context) (queue []contender, mine int, w client.Watch, err error) {
	err = again(ctx, p.c, p.session, func() error {
		var names []string
		var err error
		names, _, w, err = p.c.ChildrenW(ctx, p.dir)
		queue = contenders(names)
		return err
	})
	if mine, err = p.in(queue, err); err != nil && w != nil {
		forget(p.c.Runtime(), w)
	}
	return queue, mine, w, err
}

// in returns where we are in a queue. Who is not in it has lost its place: it is not "first
// among those left" (B20).
func (p *place) in(queue []contender, err error) (mine int, _ error) {
	if err != nil && !errors.Is(err, client.ErrNoNode) {
		return 0, err
	}
	mine = slices.IndexFunc(queue, func(x contender) bool { return x.name == p.name })
	if mine < 0 {
		return 0, ErrPlaceLost
	}
	return mine, nil
}

// waitTurn returns when nobody is in the way. A turn that has come stays, as long as the node
// is there: who is in the way of us came before us, and nobody can come before us any more.
func (p *place) waitTurn(ctx context.Context, blocker blocker) error {
	for {
		queue, mine, err := p.look(ctx)
		if err != nil {
			return err
		}
		ahead, blocked := blocker(queue, mine)
		if !blocked {
			return nil
		}
		if err := p.waitFor(ctx, ahead); err != nil {
			return err
		}
	}
}

// waitFor returns when it is worth looking again: something has happened to a node, or to
// the watch for it, or it is gone already. It decides nothing (B26, B29, B30).
func (p *place) waitFor(ctx context.Context, who contender) error {
	var w client.Watch
	err := again(ctx, p.c, p.session, func() (err error) {
		_, _, w, err = p.c.GetW(ctx, join(p.dir, who.name)) // not exists, which would leave a watch at nothing (B31)
		return err
	})
	if err != nil {
		return ignore(err, client.ErrNoNode)
	}
	return awaitChange(ctx, p.c, p.session, w)
}

package recipes

import (
	"context"
	"errors"

	"github.com/zoobreak/zoobreak/client"
)

// ErrNoLeader is what Leader returns when nobody leads.
var ErrNoLeader = errors.New("recipes: there is no leader")

// Election chooses one leader among the candidates, in the order in which they came.
//
//	DIR                              a container
//	DIR/NONCE-leader-0000000042      a candidate, its data who it is; ephemeral
//
// Guarantee: at each zxid at most one candidate is first, leaders come in the order of their
// nodes, and the token of each is greater than that of every one before.
//
// That a candidate is first does not mean that it knows: Leader names who will lead as soon as
// it has looked. And a leader that was paused does not know that it has been succeeded. What
// must not be done by two carries the Token, or is fenced within the service: EpochElection.
//
// Errors are those of Lock. A candidate that fails, or gives up, leaves no node behind (E9),
// whatever becomes of other candidates meanwhile (B48). When Lost fires the leader stops, and
// releases: if its session is found alive, its node is still there. Then it may campaign again.
type Election struct {
	c   client.Client
	dir client.Path
}

// NewElection returns the election that everybody shares who names the same directory.
func NewElection(c client.Client, dir client.Path) *Election { return &Election{c, dir} }

// Campaign waits until the caller leads. Identity is what Leader tells others. To resign,
// release the grant.
func (e *Election) Campaign(ctx context.Context, identity []byte) (*Grant, error) {
	p, err := takePlace(ctx, e.c, e.dir, "leader", identity)
	if err != nil {
		return nil, err
	}
	if err := p.waitTurn(ctx, predecessor); err != nil {
		p.abandon()
		return nil, err
	}
	return grant(p), nil
}

// Leader is who leads.
type Leader struct {
	Identity []byte
	Token    client.Zxid // greater than that of every leader before
}

// Leader returns who leads, at some moment of the call, or ErrNoLeader.
func (e *Election) Leader(ctx context.Context) (Leader, error) {
	session := e.c.Session()
	err := again(ctx, e.c, session, func() error { return e.c.Sync(ctx, e.dir) })
	if err != nil {
		return Leader{}, err
	}
	leader, w, err := e.first(ctx, session)
	if err == nil {
		forget(e.c.Runtime(), w)
	}
	return leader, err
}

// Next returns the leader, as soon as it is another one than that with the token after: 0
// for the first. Leaders who come and go meanwhile may be missed; tokens grow.
func (e *Election) Next(ctx context.Context, after client.Zxid) (Leader, error) {
	session := e.c.Session()
	for {
		leader, w, err := e.first(ctx, session)
		switch {
		case err == nil && leader.Token > after:
			forget(e.c.Runtime(), w)
			return leader, nil
		case errors.Is(err, ErrNoLeader):
			var queue []contender
			if queue, w, err = watchDir(ctx, e.c, session, e.dir); err != nil {
				return Leader{}, err
			}
			if len(queue) > 0 { // somebody has come in between
				forget(e.c.Runtime(), w)
				continue
			}
		case err != nil:
			return Leader{}, err
		}
		if err := awaitChange(ctx, e.c, session, w); err != nil {
			return Leader{}, err
		}
	}
}

// first returns the first candidate, with a watch for its end. One that has gone between the
// two reads is no error of ours: the next one is first (CURATOR-358).
func (e *Election) first(ctx context.Context, session client.Session) (l Leader, w client.Watch, err error) {
	for {
		var names []string
		err = again(ctx, e.c, session, func() (err error) {
			names, _, err = e.c.Children(ctx, e.dir)
			return ignore(err, client.ErrNoNode)
		})
		queue := contenders(names)
		if err == nil && len(queue) == 0 {
			err = ErrNoLeader
		}
		if err != nil {
			return Leader{}, nil, err
		}
		err = again(ctx, e.c, session, func() error {
			data, stat, watch, err := e.c.GetW(ctx, join(e.dir, queue[0].name))
			l, w = Leader{data, stat.Czxid}, watch
			return err
		})
		if !errors.Is(err, client.ErrNoNode) {
			return l, w, err
		}
	}
}

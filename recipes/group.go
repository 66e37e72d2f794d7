package recipes

import (
	"cmp"
	"context"
	"slices"

	"github.com/zoobreak/zoobreak/client"
)

// Group is who is there.
//
//	DIR                              a container
//	DIR/NONCE-member-0000000042      a member, its data who it is; ephemeral
//
// Guarantee: what Members and Next return are states that the group had, and for one client
// each is later than those before; a member that crashes is in none after its session has
// ended.
//
// A member that crashes and comes back at once is there with two nodes, until the session of
// its former life ends. They do not hide each other: under one identity the later one counts,
// and the name of each node is its own, so that no end of the old one takes the new one away
// (B05).
//
// Groups flap: a broken connection, a restart. Who moves much when a member goes waits until it
// has been gone for a while (B71).
//
// Errors are those of Lock: a Join that fails leaves no member (E9). When Lost of a membership
// fires, others may not see the member any more; release it, and join again.
type Group struct {
	c   client.Client
	dir client.Path
}

// NewGroup returns the group that everybody shares who names the same directory.
func NewGroup(c client.Client, dir client.Path) *Group { return &Group{c, dir} }

// Join makes the caller a member, until the grant is released or its session ends.
func (g *Group) Join(ctx context.Context, identity string) (*Grant, error) {
	p, err := takePlace(ctx, g.c, g.dir, "member", []byte(identity))
	if err != nil {
		return nil, err
	}
	return grant(p), nil
}

// View is a group at one moment.
type View struct {
	Members []string // their identities, in order
	At      client.Zxid
}

// Members returns who is there, at some moment of the call.
func (g *Group) Members(ctx context.Context) (View, error) {
	session := g.c.Session()
	if err := again(ctx, g.c, session, func() error { return g.c.Sync(ctx, g.dir) }); err != nil {
		return View{}, err
	}
	v, w, err := g.look(ctx, session)
	if err == nil {
		forget(g.c.Runtime(), w)
	}
	return v, err
}

// Next returns who is there as soon as it is another view than that of after; the zero View is
// for the first. What comes and goes meanwhile may be missed.
func (g *Group) Next(ctx context.Context, after View) (View, error) {
	session := g.c.Session()
	for {
		v, w, err := g.look(ctx, session)
		if err != nil {
			return View{}, err
		}
		if v.At > after.At && (after.At == 0 || !slices.Equal(v.Members, after.Members)) {
			forget(g.c.Runtime(), w)
			return v, nil
		}
		if err := awaitChange(ctx, g.c, session, w); err != nil {
			return View{}, err
		}
	}
}

// look returns a view with a watch for the next one. Names and identities are two reads; if a
// member has come or gone in between, they are read again, so that a view is one instant.
func (g *Group) look(ctx context.Context, session client.Session) (v View, w client.Watch, err error) {
	for {
		var members []contender
		if members, w, err = watchDir(ctx, g.c, session, g.dir); err != nil {
			return View{}, nil, err
		}
		ops := []client.Op{client.Children(g.dir), client.Get(g.dir)} // only a Get tells the Stat
		for _, m := range members {
			ops = append(ops, client.Get(join(g.dir, m.name)))
		}
		var results []client.Result
		err = again(ctx, g.c, session, func() (err error) {
			results, err = g.c.MultiRead(ctx, ops...)
			return cmp.Or(err, refusal(results))
		})
		if err != nil {
			forget(g.c.Runtime(), w)
			return View{}, nil, err
		}
		if results[0].Err == nil && sameNames(members, contenders(results[0].Children)) {
			return view(results[2:], results[1].Stat.Pzxid), w, nil
		}
		forget(g.c.Runtime(), w)
	}
}

func sameNames(a, b []contender) bool {
	return slices.EqualFunc(a, b, func(x, y contender) bool { return x.name == y.name })
}

func view(members []client.Result, at client.Zxid) View {
	v := View{At: at}
	for _, m := range members {
		v.Members = append(v.Members, string(m.Data))
	}
	slices.Sort(v.Members)
	v.Members = slices.Compact(v.Members)
	return v
}

package drill

import (
	"context"
	"errors"
	"fmt"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/workloads"
)

// call is one call of a recipe, which its requests find in their context. Every recipe promises that a call fails when the service
// refuses it, so an error that is dropped on any path shows here. Requests of background tasks have no call.
type call struct {
	name    string
	dir     client.Path
	refused *request // the first whose refusal the call must report
}

type callKey struct{}

func callOf(ctx context.Context) *call {
	c, _ := ctx.Value(callKey{}).(*call)
	return c
}

// wasRefused reports whether the call that a context belongs to must fail.
func wasRefused(ctx context.Context) bool { return callOf(ctx) != nil && callOf(ctx).refused != nil }

// calling makes a call of a recipe on a directory, and checks that it reports a refusal.
func (u *user) calling(ctx context.Context, name string, dir client.Path, do func(context.Context) error) error {
	if u.in == nil {
		return do(ctx)
	}
	u.in.calls = append(u.in.calls, u.in.requests)
	c := &call{name: name, dir: dir}
	err := do(context.WithValue(ctx, callKey{}, c))
	if c.refused != nil {
		renewed := u.in.first != u.c.Session().ID() || ended(u.c)
		u.Expect("a call reports a refusal", c.mayReturn(err, renewed), fmt.Sprintf("%v from %s, after its %s of %s was refused", err, name, c.refused.name, c.refused.path))
	}
	return err
}

func (c *call) refuse(r request) {
	if c != nil && c.refused == nil && !c.tidies(r) {
		c.refused = &r
	}
}

// tidies reports whether a request is part of a cleanup whose failure the call does not report.
func (c *call) tidies(r request) bool {
	switch c.name {
	case "enter": // it removes the rounds before
		return r.name == "delete" || r.name == "children" && r.path == c.dir
	case "publish", "share": // they release locks
		return r.name == "delete"
	}
	return false
}

// mayReturn reports whether a call that was refused may end with an error. Renewed says that a session of the program has ended.
func (c *call) mayReturn(err error, renewed bool) bool {
	switch kind := failure(&history.Op{}, err); {
	case errors.Is(err, client.ErrNoAuth):
		return true
	case err == nil: // the round has begun meanwhile, or the node that was to be released goes with its session
		return c.name == "enter" || c.name == string(history.Release) && renewed
	default: // the loss says more, and the checker knows whether there was one
		return kind == history.SessionOver || kind == history.GrantLost
	}
}

// checkGoesOn checks that a call only gives back what it has after a refusal. A call that never returns is judged by this alone.
func (c *call) checkGoesOn(p *workloads.Process, r request) {
	if c != nil && c.refused != nil && r.name != "delete" {
		p.Expect("a call ends at a refusal", false, fmt.Sprintf("a %s of %s by %s, after its %s of %s was refused", r.name, r.path, c.name, c.refused.name, c.refused.path))
	}
}

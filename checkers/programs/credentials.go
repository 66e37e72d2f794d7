package programs

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// connection is a successful handshake and the requests that followed it. A server keeps credentials per connection.
type connection struct {
	hello    *history.Op
	requests []*history.Op
	before   *connection // that it resumes, or whose expired session it replaces; nil for a new client
	replaced bool        // a later connection resumes it
}

// checkCredentials checks the last connection of each session.
func checkCredentials(x *run, r *checkers.Result) {
	for _, g := range x.Processes {
		for _, c := range connectionsOf(x.SentBy(g, checkers.Endless)) {
			if auth, _ := c.before.lastAuth(); auth != nil {
				r.Threat(reauthenticating, 1)
				x.checkConnection(r, c)
			}
		}
	}
}

func connectionsOf(requests []*history.Op) (all []*connection) {
	current := map[wire.SessionID]*connection{}
	var expired *connection
	for _, op := range requests {
		switch c := current[op.Session]; {
		case !held.IsHandshake(op) && c != nil:
			c.requests = append(c.requests, op)
		case held.IsHandshake(op) && op.Status == history.Fail:
			expired = c
		case held.IsHandshake(op) && op.Status == history.OK:
			if c == nil {
				c, expired = expired, nil
			} else {
				c.replaced = true
			}
			current[op.Session] = &connection{hello: op, before: c}
			all = append(all, current[op.Session])
		}
	}
	return all
}

// lastAuth returns the latest credentials that were accepted on this connection or one before it. They count only if a later request
// was answered too: otherwise the client may never have read that they were accepted.
func (c *connection) lastAuth() (auth *history.Op, on *connection) {
	for ; c != nil; c = c.before {
		for i, op := range c.requests {
			later := func(o *history.Op) bool {
				return o.Call > op.Return && (o.Status == history.OK || o.Status == history.Fail)
			}
			if held.IsAuth(op) && op.Status == history.OK && slices.ContainsFunc(c.requests[i+1:], later) {
				return op, c
			}
		}
	}
	return nil, nil
}

func (x *run) checkConnection(r *checkers.Result, c *connection) {
	if x.Healed == nil || c.replaced || c.hello.Detail == nil || slices.ContainsFunc(c.requests, held.IsAuth) {
		return
	}
	if heard := c.hello.Detail.HeardAt; heard < x.Healed.At || heard.Sub(c.hello.ReturnAt) < held.Reaction {
		return
	}
	auth, old := c.before.lastAuth()
	shape, use := "after a reconnect", c.firstRefused(old)
	if auth.Session != c.hello.Session {
		// The new session may be that of another client in the same process, so only a refusal is proof.
		shape = "after a session expiry"
	} else if i := slices.IndexFunc(c.requests, func(op *history.Op) bool { return op.Path != "" }); use == nil && i >= 0 {
		use = c.requests[i]
	}
	if use != nil {
		r.Find(KeepsCredential, "lost "+shape, outcome.Bug, []uint64{auth.Call, c.hello.Call, use.Call},
			"%s authenticated at %s and reconnected at %s, but never sent its credentials again; its %s %s at %s ran without them (%s)",
			who(r, use.Client), auth.ReturnAt, c.hello.ReturnAt, use.Name, use.Path, use.CallAt, use.Code)
	}
}

// firstRefused returns the first request that was refused for lack of credentials although it succeeded on an older connection.
func (c *connection) firstRefused(old *connection) *history.Op {
	for _, op := range c.requests {
		same := func(o *history.Op) bool { return o.Name == op.Name && o.Path == op.Path && o.Status == history.OK }
		if op.Code == wire.NoAuth && slices.ContainsFunc(old.requests, same) {
			return op
		}
	}
	return nil
}

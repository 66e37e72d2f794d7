package zk

import (
	"errors"
	"fmt"

	gozk "github.com/go-zookeeper/zk"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/wire"
)

// codes are the answers of the service for which the library has an error.
var codes = []struct {
	err  error
	code wire.Code
}{
	{gozk.ErrNoNode, wire.NoNode}, {gozk.ErrNoAuth, wire.NoAuth}, {gozk.ErrBadVersion, wire.BadVersion},
	{gozk.ErrNoChildrenForEphemerals, wire.NoChildrenForEphemerals}, {gozk.ErrNodeExists, wire.NodeExists},
	{gozk.ErrNotEmpty, wire.NotEmpty}, {gozk.ErrSessionExpired, wire.SessionExpired}, {gozk.ErrInvalidACL, wire.InvalidACL},
	{gozk.ErrAuthFailed, wire.AuthFailed}, {gozk.ErrSessionMoved, wire.SessionMoved}, {gozk.ErrAPIError, wire.APIError},
	{gozk.ErrReconfigDisabled, wire.ReconfigDisabled}, {gozk.ErrBadArguments, wire.BadArguments}, {gozk.ErrInvalidFlags, wire.BadArguments},
}

// codeOf returns what the service has answered, if it has. For many codes the library has no
// error but their number.
func codeOf(err error) (wire.Code, bool) {
	for _, c := range codes {
		if errors.Is(err, c.err) {
			return c.code, true
		}
	}
	var n int32
	if _, failed := fmt.Sscanf(err.Error(), "unknown error: %d", &n); failed == nil {
		return wire.Code(n), true
	}
	return wire.OK, false
}

// translate makes a client's error of the library's. Whatever is no answer is a connection that
// broke, on the way there or back; but without a server nothing was sent.
func (r request) translate(err error) error {
	if code, ok := codeOf(err); ok {
		return &client.Error{Op: r.op, Path: r.path, Code: code}
	}
	return &client.Error{Op: r.op, Path: r.path, Code: wire.ConnectionLoss, Unknown: r.write && !errors.Is(err, gozk.ErrNoServer)}
}

// lacks is what the library cannot do.
func (c *Client) lacks(op string, path client.Path) error {
	return &client.Error{Op: op, Path: path, Code: wire.Unimplemented}
}

// valid looks at a path before the library does, which says less.
func (r request) valid() error { return r.named(r.path) }

func (r request) named(p client.Path) error {
	if err := p.Validate(); err != nil {
		return &client.Error{Op: r.op, Path: r.path, Code: wire.BadArguments, Cause: err}
	}
	return nil
}

//go:build !solution

package exercises

import (
	"context"
	"time"

	"github.com/zoobreak/zoobreak/client"
)

// Lead returns when the caller is the leader, that is, when the leader node holds its name. The node is
// ephemeral.
func Lead(ctx context.Context, c client.Client, node client.Path, name string) error {
	for ctx.Err() == nil {
		c.Create(ctx, node, []byte(name), client.Ephemeral) // fails if there is a leader
		leader, _, changed, err := c.GetW(ctx, node)
		switch {
		case err == nil && string(leader) == name:
			return nil
		case err == nil:
			changed.Wait(ctx)
		default:
			c.Runtime().Sleep(ctx, 50*time.Millisecond)
		}
	}
	return ctx.Err()
}

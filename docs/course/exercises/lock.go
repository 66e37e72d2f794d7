//go:build !solution

package exercises

import (
	"context"
	"slices"

	"github.com/zoobreak/zoobreak/client"
)

// Acquire waits for a lock, and returns the caller's node. Deleting that node releases the lock. A caller
// that gives up waiting leaves no node.
func Acquire(ctx context.Context, c client.Client, dir client.Path) (client.Path, error) {
	mine, _, err := c.Create(ctx, dir+"/turn-", nil, client.EphemeralSequential)
	if err != nil {
		return "", err
	}
	queue, _, err := c.Children(ctx, dir)
	slices.Sort(queue)
	if i := slices.Index(queue, mine.Base()); err == nil && i > 0 {
		_, there, changed, failed := c.ExistsW(ctx, dir+"/"+client.Path(queue[i-1]))
		if err = failed; err == nil && there {
			_, err = changed.Wait(ctx) // until the predecessor is gone
		}
	}
	if err != nil {
		c.Delete(context.WithoutCancel(ctx), mine, client.AnyVersion)
		return "", err
	}
	return mine, nil
}

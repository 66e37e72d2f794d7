//go:build !solution

package exercises

import (
	"context"

	"github.com/zoobreak/zoobreak/client"
)

// Meet returns when size clients have arrived. Each has created a node in the directory, and deletes it
// when it leaves.
func Meet(ctx context.Context, c client.Client, dir client.Path, size int) error {
	for {
		there, _, changed, err := c.ChildrenW(ctx, dir)
		if err != nil || len(there) >= size {
			return err
		}
		if _, err := changed.Wait(ctx); err != nil {
			return err
		}
	}
}

//go:build !solution

package exercises

import (
	"context"
	"time"

	"github.com/zoobreak/zoobreak/client"
)

// Order puts one order for a book into a directory. It returns when the order exists.
func Order(ctx context.Context, c client.Client, dir client.Path) {
	for {
		_, _, err := c.Create(ctx, dir+"/book-", nil, client.PersistentSequential)
		if err == nil {
			return
		}
		c.Runtime().Sleep(ctx, 100*time.Millisecond)
	}
}

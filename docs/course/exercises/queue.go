//go:build !solution

package exercises

import (
	"context"
	"slices"

	"github.com/zoobreak/zoobreak/client"
)

// Take takes the oldest element out of a queue, and waits for one if there is none.
func Take(ctx context.Context, c client.Client, dir client.Path) ([]byte, error) {
	for {
		elements, _, changed, err := c.ChildrenW(ctx, dir)
		if err != nil {
			return nil, err
		}
		slices.Sort(elements)
		for _, name := range elements {
			element := dir + "/" + client.Path(name)
			data, _, err := c.Get(ctx, element)
			if err == nil {
				c.Delete(context.WithoutCancel(ctx), element, client.AnyVersion) // not interrupted by the caller
				return data, nil
			}
		}
		if _, err := changed.Wait(ctx); err != nil {
			return nil, err
		}
	}
}

//go:build solution

package exercises

import (
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/client"
)

// Order gives the order a unique name, by which it can find it again.
func Order(ctx context.Context, c client.Client, dir client.Path) {
	name := "book-" + c.Nonce() + "-"
	for {
		_, _, err := c.Create(ctx, dir+"/"+client.Path(name), nil, client.PersistentSequential)
		if err == nil || errors.Is(err, client.ErrUnknownOutcome) && isThere(ctx, c, dir, name) {
			return
		}
		c.Runtime().Sleep(ctx, 100*time.Millisecond)
	}
}

// isThere retries until it gets a reply: a lost reply does not mean "no".
func isThere(ctx context.Context, c client.Client, dir client.Path, name string) bool {
	for {
		if c.Sync(ctx, dir) == nil {
			if orders, _, err := c.Children(ctx, dir); err == nil {
				return strings.Contains(strings.Join(orders, " "), name)
			}
		}
		c.Runtime().Sleep(ctx, 100*time.Millisecond)
	}
}

// Add retries only if the write definitely failed. After a lost reply it reports an unknown outcome. To learn
// the outcome, write a marker with the number, as recipes.Counter does.
func Add(ctx context.Context, c client.Client, node client.Path, delta int64) (sum int64, err error) {
	for {
		old, stat, err := c.Get(ctx, node)
		if err != nil {
			return 0, err
		}
		sum, _ = strconv.ParseInt(string(old), 10, 64)
		sum += delta
		_, err = c.Set(ctx, node, strconv.AppendInt(nil, sum, 10), stat.Version)
		if !errors.Is(err, client.ErrBadVersion) {
			return sum, err
		}
	}
}

// Acquire lists the queue again when its predecessor is gone: that client may have given up, with others still ahead.
func Acquire(ctx context.Context, c client.Client, dir client.Path) (client.Path, error) {
	mine, _, err := c.Create(ctx, dir+"/turn-", nil, client.EphemeralSequential)
	for err == nil {
		var queue []string
		if queue, _, err = c.Children(ctx, dir); err != nil {
			break
		}
		slices.Sort(queue)
		i := slices.Index(queue, mine.Base())
		if i == 0 {
			return mine, nil
		}
		_, there, changed, failed := c.ExistsW(ctx, dir+"/"+client.Path(queue[i-1]))
		if err = failed; err == nil && there {
			_, err = changed.Wait(ctx)
		}
	}
	if mine != "" {
		c.Delete(context.WithoutCancel(ctx), mine, client.AnyVersion)
	}
	return "", err
}

// Lead checks which session owns the node: a name survives a crash, and a session does not.
func Lead(ctx context.Context, c client.Client, node client.Path, name string) error {
	for ctx.Err() == nil {
		c.Create(ctx, node, []byte(name), client.Ephemeral)
		_, stat, changed, err := c.GetW(ctx, node)
		switch {
		case err == nil && stat.EphemeralOwner == c.Session().ID():
			return nil
		case err == nil:
			changed.Wait(ctx)
		default:
			c.Runtime().Sleep(ctx, 50*time.Millisecond)
		}
	}
	return ctx.Err()
}

// Meet records that all have arrived, in a node that stays when some have left.
func Meet(ctx context.Context, c client.Client, dir client.Path, size int) error {
	full := dir + "-full"
	for {
		_, is, told, err := c.ExistsW(ctx, full)
		if err != nil || is {
			return err
		}
		there, _, err := c.Children(ctx, dir)
		if err != nil {
			return err
		}
		if len(there) >= size {
			c.Create(ctx, full, nil, client.Persistent)
			return nil
		}
		if _, err := told.Wait(ctx); err != nil {
			return err
		}
	}
}

// Take returns an element only if its own delete succeeded.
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
			if err == nil && c.Delete(context.WithoutCancel(ctx), element, client.AnyVersion) == nil {
				return data, nil
			}
		}
		if _, err := changed.Wait(ctx); err != nil {
			return nil, err
		}
	}
}

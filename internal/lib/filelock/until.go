package filelock

import (
	"context"
	"errors"
	"sync"
)

// LockUntil is Lock for work that only goes faster with the lock. It gives up when ctx ends, and takes no lock on a system without
// them. Unlock may be called again.
func LockUntil(ctx context.Context, name string) (unlock func(), err error) {
	type result struct {
		unlock func() error
		err    error
	}
	got := make(chan result)
	go func() {
		unlock, err := Lock(name)
		select {
		case got <- result{unlock, err}:
		case <-ctx.Done():
			if err == nil {
				unlock()
			}
		}
	}()
	select {
	case <-ctx.Done():
		return nil, ctx.Err()
	case r := <-got:
		if errors.Is(r.err, errors.ErrUnsupported) {
			return func() {}, nil
		}
		return sync.OnceFunc(func() { r.unlock() }), r.err
	}
}

package record

import (
	"context"
	"errors"
	"time"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/history"
)

// This file has what only a Book with Detailed set records.

// followLost records each time that the Lost signal of the current session fires.
func (c *Client) followLost() {
	ctx := context.Background()
	for s := c.inner.Session(); s.Lost().Wait(ctx) == nil; s = c.inner.Session() {
		c.event(history.Op{Name: history.SessionLost, Source: history.FromClient, Session: s.ID()})
		for s == c.inner.Session() {
			if s.Changed().Wait(ctx) != nil {
				return
			}
		}
	}
}

// limit returns the time that a context has left, or 0 if it has no deadline.
func (c *Client) limit(ctx context.Context) time.Duration {
	if !c.book.Detailed {
		return 0
	}
	if left, ok := c.inner.Runtime().Remaining(ctx); ok {
		return max(left, 1)
	}
	return 0
}

// Remove implements client.Watch.
func (w *watch) Remove(ctx context.Context) error {
	if w.c.book.Detailed {
		w.c.event(history.Op{Name: history.WatchRemoved, Source: history.FromClient, Path: w.path, Detail: w.left})
	}
	return w.Watch.Remove(ctx)
}

// FailureOf classifies an error of a client.Client.
func FailureOf(err error) history.Failure {
	switch {
	case err == nil:
		return ""
	case errors.Is(err, context.DeadlineExceeded), errors.Is(err, context.Canceled):
		return history.GaveUp
	case errors.Is(err, client.ErrSessionExpired), errors.Is(err, client.ErrClosed):
		return history.SessionOver
	case errors.Is(err, client.ErrWatchOver):
		return history.WatchOver
	case client.Retryable(err):
		return history.ConnectionLost
	}
	return history.Unforeseen
}

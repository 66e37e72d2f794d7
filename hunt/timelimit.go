package hunt

import (
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/zoobreak/zoobreak/hunt/trial"
)

// A run of real processes can take minutes. So a hunt of them for a time ends the runs that are under way soon after that time.

// overtime is how long runs may go on after a hunt's time. With its reports, the hunt ends within a tenth of that time.
func overtime(budget time.Duration) time.Duration { return max(time.Second, budget/12) }

// searchClock measures the time of a search. Shrinking and replays come on top of that. It is safe for concurrent use.
type searchClock struct {
	mu       sync.Mutex
	began    time.Time // later by the length of each pause
	pausedAt time.Time // zero while it runs
}

func (c *searchClock) used() time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.pausedAt.IsZero() {
		return c.pausedAt.Sub(c.began)
	}
	return time.Since(c.began)
}

func (c *searchClock) pause() (resume func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.pausedAt = time.Now()
	return func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.began, c.pausedAt = c.began.Add(time.Since(c.pausedAt)), time.Time{}
	}
}

// limitTime gives the hunt's runs its deadline. It returns the function that undoes that, since triage has none.
func (h *hunt) limitTime() (lift func()) {
	h.limited = h.For > 0 && slices.ContainsFunc(h.profiles, func(of trial.Profile) bool { return of.Processes })
	if h.limited {
		h.runner = h.finishing.Until(func() time.Time { return time.Now().Add(h.For + overtime(h.For) - h.clock.used()) })
	}
	return func() { h.runner = h.finishing }
}

// forgiveHalt returns an error unless it is a halt. If the hunt's own time was too short for a named part, it says so.
func (h *hunt) forgiveHalt(err error, part string) error {
	halt := trial.HaltOf(err)
	if halt == 0 {
		return err
	}
	if halt == trial.Overtime && part != "" {
		fmt.Fprintf(h.runner.Notices(), "zoobreak: %v was too short for %s; give the hunt more time\n", h.For, part)
	}
	return nil
}

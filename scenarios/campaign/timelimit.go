package campaign

import (
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/scenarios/internal/trial"
)

// A run of real processes can take minutes. So a hunt of them for a time ends the runs that are under way soon after that time.

// overtime is how long runs may go on after a hunt's time. With its reports, the hunt ends within a tenth of that time.
func overtime(budget time.Duration) time.Duration { return max(time.Second, budget/12) }

// limitTime gives the hunt's runs its deadline. It returns the function that undoes that, since triage has none.
func (h *hunt) limitTime() (lift func()) {
	unlimited := h.runner
	h.limited = h.For > 0 && slices.ContainsFunc(h.profiles, func(of trial.Profile) bool { return of.Processes })
	if h.limited {
		h.runner = unlimited.Until(h.began.Add(h.For + overtime(h.For)))
	}
	return func() { h.runner = unlimited }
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

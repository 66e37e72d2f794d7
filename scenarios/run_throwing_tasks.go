package scenarios

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// excusedTasks marks the exceptions in tasks and threads that are not known to be provoked, and returns their names.
func excusedTasks(log *history.Log, provoked []string, excusesThreads bool) (names []string) {
	mark := func(c *recorded.BackgroundCrash) {
		name := c.Failure.Exception + " in " + c.Failure.Place
		isProvoked := slices.Contains(provoked, name)
		c.OnPurpose, c.Usual = c.OnPurpose && !isProvoked, excusesThreads && c.Command == "" && !isProvoked
		if c.OnPurpose || c.Usual {
			names = append(names, name)
		}
	}
	for i := range log.End.BackgroundCrashes {
		mark(&log.End.BackgroundCrashes[i])
	}
	for i := range log.End.ProvokedCrashes {
		if c := &log.End.ProvokedCrashes[i]; c.Part != "" && c.Part != recorded.MainThread && c.Part != recorded.TestBody {
			mark(&c.BackgroundCrash)
		}
	}
	return names
}

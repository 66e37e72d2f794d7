package excuses

import "github.com/zoobreak/zoobreak/internal/histories/held"

// This file finds evidence that nothing could have made progress, or that the run did not wait for it.

func sessionLeftOpen(x *held.Index, c *Case) *Evidence {
	n := x.Lingering()
	if n == nil || c.Unblocked {
		return nil
	}
	return evidence(n.Created, "%s has returned, and still owns %s", x.HostName(n.Client), n.Path)
}

// consumerKilled: no program can remove an item and declare that in one step.
func consumerKilled(x *held.Index, c *Case) *Evidence {
	if c.Killed == nil {
		return nil
	}
	return evidence(c.Killed.Seq, "%s was killed at %s", x.HostName(c.Killed.Client), c.Killed.At)
}

func noConsumer(_ *held.Index, c *Case) *Evidence {
	if !c.NoConsumer {
		return nil
	}
	return evidence(c.By, "no consumer runs")
}

func notYet(x *held.Index, c *Case) *Evidence {
	if !c.Short {
		return nil
	}
	return evidence(c.By, "not yet, after %.0f s: the run stopped waiting before that proved a bug", c.At.Sub(x.Healed.At).Seconds())
}

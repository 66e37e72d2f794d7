package excuses

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/wire"
)

// This file finds evidence that nothing could have made progress, or that the run did not wait for it.

func sessionLeftOpen(x *held.Index, c *Case) *Evidence {
	n := x.LingeringAt(c.Name, c.Client)
	if n == nil && c.Kind == OwedItem {
		n = lingeringClaim(x, c.Path)
	}
	if n == nil || c.Unblocked {
		return nil
	}
	return evidence(n.Created, "%s has returned, and still owns %s", x.HostName(n.Client), n.Path)
}

// lingeringClaim returns a node of a returned process that has read the directory of an item. A consumer may keep its claims anywhere.
func lingeringClaim(x *held.Index, dir wire.Path) *held.Node {
	return held.First(x.Lingering(), func(n *held.Node) bool {
		return dir != "" && slices.ContainsFunc(x.Requests(n.Client, 0, held.Endless), func(op *history.Op) bool {
			return op.Path == dir && held.IsRead(op)
		})
	})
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

package defaults

import (
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// partOrder is that in which the parts of one instant begin.
var partOrder = []fault.Kind{fault.SlowLink, fault.SlowDisk, fault.Pause, fault.Expire, fault.Reset, fault.Cut, fault.Kill, fault.Restart}

const (
	// oneMessage is the length of a slow link that is to delay only what is sent at its first instant.
	oneMessage = clock.Span(time.Microsecond)
	// untilLogged is long enough for a write to reach the disks of the servers.
	untilLogged = clock.Span(20 * time.Millisecond)
)

// StopParts returns the faults of which a fault.Stop consists, and nothing for another kind. The At of each says how long after
// the trigger it begins. Its Who is It, Servers, or has the kind "rival" or "rivals".
func StopParts(c fault.Clause) (all []fault.Clause) {
	if c.Kind != fault.Stop {
		return nil
	}
	add := func(list string, who fault.Who, at clock.Span) {
		for _, k := range partOrder {
			if isListed(list, k) {
				all = append(all, withTimes(c, fault.Clause{Kind: k, Who: who, At: at}))
			}
		}
	}
	add(c.With, fault.It(), 0)
	add(c.Rival, fault.Who{Kind: "rival"}, c.After)
	add(c.Rivals, fault.Who{Kind: "rivals"}, c.After)
	return all
}

func isListed(list string, k fault.Kind) bool {
	return slices.Contains(strings.Split(list, "+"), string(k))
}

func withTimes(stop, part fault.Clause) fault.Clause {
	switch part.Kind {
	case fault.Pause, fault.Cut, fault.Kill:
		part.For = stop.For
	case fault.SlowLink:
		part.For, part.Extra = oneMessage, stop.For
	case fault.SlowDisk:
		part.Who, part.For, part.Extra = fault.Servers(), stop.For, stop.For
	case fault.Reset:
		if part.Who == fault.It() && isListed(stop.With, fault.SlowDisk) {
			part.At = untilLogged
		}
	}
	return part
}

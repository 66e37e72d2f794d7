package fault

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/clock"
)

// Stop catches a client at a step of its ZooKeeper requests, and does several things to it and to its rivals. Its parts are
// ordinary faults, which Clause.With, Rival and Rivals name. They have no triggers of their own, so they cannot drift apart.
const Stop Kind = "stop"

// The kinds that can be parts of a Stop, in the order in which parts of one instant begin.
var (
	rivalParts = []Kind{Pause, Expire, Reset, Cut, Kill, Restart}
	ownParts   = append([]Kind{SlowLink, SlowDisk}, rivalParts...)
)

const (
	// oneMessage is the length of a slow link that is to delay only what is sent at its first instant.
	oneMessage = clock.Span(time.Microsecond)
	// untilLogged is long enough for a write to reach the disks of the servers.
	untilLogged = clock.Span(20 * time.Millisecond)
)

func kindsIn(list string) (all []Kind) {
	for name := range strings.SplitSeq(list, "+") {
		all = append(all, Kind(name))
	}
	return all
}

// Parts returns the faults of which a Stop consists, and nothing for another kind. The At of each says how long after the
// trigger it begins. Its Who is It, Servers, or has the kind "rival" or "rivals".
func (c Clause) Parts() (all []Clause) {
	if c.Kind != Stop {
		return nil
	}
	add := func(list string, who Who, at clock.Span) {
		named := kindsIn(list)
		for _, k := range ownParts {
			if slices.Contains(named, k) {
				all = append(all, c.part(Clause{Kind: k, Who: who, At: at}))
			}
		}
	}
	add(c.With, It(), 0)
	add(c.Rival, Who{Kind: "rival"}, c.After)
	add(c.Rivals, Who{Kind: "rivals"}, c.After)
	return all
}

// part gives a part its times.
func (c Clause) part(p Clause) Clause {
	switch p.Kind {
	case Pause, Cut, Kill:
		p.For = c.For
	case SlowLink:
		p.For, p.Extra = oneMessage, c.For
	case SlowDisk:
		p.Who, p.For, p.Extra = Servers(), c.For, c.For
	case Reset:
		if p.Who == It() && slices.Contains(kindsIn(c.With), SlowDisk) {
			p.At = untilLogged
		}
	}
	return p
}

// needsTime reports whether a Stop has a part that lasts.
func (c Clause) needsTime() bool {
	return slices.ContainsFunc(c.Parts(), func(p Clause) bool { return p.Kind != Expire && p.Kind != Reset && p.Kind != Restart })
}

func (c Clause) validateStop() error {
	const example = "on request [delete:/lock] 1 for 1s stop it with slowlink rival expire"
	hasRivals := c.Rival != "" || c.Rivals != ""
	delays := slices.Contains(kindsIn(c.With), SlowLink) || slices.Contains(kindsIn(c.With), SlowDisk)
	switch {
	case c.Kind != Stop && (c.With != "" || hasRivals || c.After != 0):
		return fmt.Errorf("%s: only a stop has parts (with, rival, rivals, after)", c.Kind)
	case c.Kind != Stop:
		return nil
	case c.Request == "" || c.Who != It() || c.With == "":
		return fmt.Errorf("stop needs a step or a class of requests, the target it, and a part; write: %s", example)
	case c.After < 0 || c.After > 0 && !hasRivals:
		return fmt.Errorf("stop: after is the time until the faults of the rivals begin; write: %s after 200ms", example)
	case delays && c.On != OnRequest:
		return fmt.Errorf("stop: slowlink and slowdisk delay a request, and need the trigger request; write: %s", example)
	}
	return cmp.Or(validateParts("with", c.With, ownParts), validateParts("rival", c.Rival, rivalParts), validateParts("rivals", c.Rivals, rivalParts))
}

func validateParts(key, list string, possible []Kind) error {
	for _, k := range kindsIn(list) {
		if list != "" && !slices.Contains(possible, k) {
			return fmt.Errorf("stop: %s %s: %q is no part; join any of %v by +", key, list, k, possible)
		}
	}
	return nil
}

// partsText is the end of the text form of a Stop.
func (c Clause) partsText() (s string) {
	for _, list := range [][2]string{{"with", c.With}, {"rival", c.Rival}, {"rivals", c.Rivals}} {
		if list[1] != "" {
			s += " " + list[0] + " " + list[1]
		}
	}
	if c.After != 0 {
		s += " after " + c.After.String()
	}
	return s
}

// fewerParts returns a Stop without its rivals, with one of them, and without each part. Some results may be invalid.
func (c Clause) fewerParts() (all []Clause) {
	if c.Kind != Stop {
		return nil
	}
	alone, oneRival := c, c
	alone.Rival, alone.Rivals, alone.After = "", "", 0
	oneRival.Rival, oneRival.Rivals = cmp.Or(c.Rival, c.Rivals), ""
	all = append(all, alone, oneRival)
	d := c
	for _, list := range []*string{&d.With, &d.Rival, &d.Rivals} {
		names := strings.Split(*list, "+")
		for i := range names {
			*list = strings.Join(slices.Delete(slices.Clone(names), i, i+1), "+")
			all, d = append(all, d), c
		}
	}
	return all
}

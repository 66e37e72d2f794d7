package fault

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// Stop catches a client at a step of its ZooKeeper requests, and does several things to it and to its rivals. Its parts are
// ordinary faults, which Clause.With, Rival and Rivals name. They have no triggers of their own, so they cannot drift apart.
const Stop Kind = "stop"

// The kinds that can be parts of a Stop.
var (
	rivalParts = []Kind{Pause, Expire, Reset, Cut, Kill, Restart}
	ownParts   = append([]Kind{SlowLink, SlowDisk}, rivalParts...)
)

func kindsIn(list string) (all []Kind) {
	for name := range strings.SplitSeq(list, "+") {
		all = append(all, Kind(name))
	}
	return all
}

// partKinds returns the kinds of all parts of a Stop.
func (c Clause) partKinds() []Kind {
	all := slices.Concat(kindsIn(c.With), kindsIn(c.Rival), kindsIn(c.Rivals))
	return slices.DeleteFunc(all, func(k Kind) bool { return !slices.Contains(ownParts, k) })
}

// needsTime reports whether a Stop has a part that lasts.
func (c Clause) needsTime() bool {
	return slices.ContainsFunc(c.partKinds(), func(k Kind) bool { return k != Expire && k != Reset && k != Restart })
}

func (c Clause) validateStop() error {
	const example = "on request [delete:/lock] 1 for 1s stop it with slowlink rival expire"
	hasRivals := c.Rival != "" || c.Rivals != ""
	delays := slices.Contains(kindsIn(c.With), SlowLink) || slices.Contains(kindsIn(c.With), SlowDisk)
	switch {
	case c.Kind != Stop && (c.With != "" || hasRivals || c.After != 0 && !c.Kind.IsGraceful()):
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

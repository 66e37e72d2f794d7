package patterns

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Users' tests rely on what a short seed does not do to their programs. So the kinds and times in this file never widen,
// and a harsher pattern is one of strong seeds.

// defaultKinds are those that default patterns may add to a test's fault set.
var defaultKinds = []fault.Kind{
	fault.Kill, fault.Restart, fault.PowerLoss, fault.Pause, fault.SlowCPU, fault.SlowDisk, fault.Stall,
	fault.Isolate, fault.Cut, fault.OneWay, fault.SlowLink, fault.Reset, fault.DNSFail, fault.DNSSlow,
	fault.Expire, fault.Hold, fault.QuietEnd,
}

// reach is a row of the contract.
type reach int

const (
	usualFaults reach = iota
	longOutages
	lateFaults
	unbounded // the test has asked for the pattern, or its programs are built in
)

// Contract is what a default hunt may do to a user's programs.
type Contract struct {
	Usual time.Duration // the duration of a plan that is not lengthened
	Menu  fault.Menu
}

const longestDefaultOutage = 3 * time.Minute

func longestUsualFault(timeout time.Duration) time.Duration { return max(10*time.Second, 5*timeout) }

// bounds returns the latest time at which a fault begins, or begins to wait for its trigger, and its greatest length.
func (k *Contract) bounds(r reach) (latest, longest time.Duration) {
	timeout := k.Menu.Session
	latest = max(k.Usual, k.Menu.Until, 2*startUp)
	longest = slices.Max(append([]time.Duration{longestUsualFault(timeout)}, k.Menu.Limits...)) + time.Millisecond
	switch r {
	case longOutages: // the servers may restart once more, just after one
		return latest + longestDefaultOutage + timeout, longestDefaultOutage
	case lateFaults:
		return 2*latest + timeout, longest
	}
	return latest, longest
}

// covers reports whether a fault is within the contract, or needs none.
func (k *Contract) covers(c fault.Clause) bool {
	p := rowOf(c)
	if k == nil || p == nil || p.Requested || p.reach == unbounded || c.Kind.Foreign() {
		return true
	}
	if !slices.Contains(k.Menu.Kinds, c.Kind) && !slices.Contains(defaultKinds, c.Kind) || c.NeedsOwnClient() && k.Menu.Guests {
		return false
	}
	latest, longest := k.bounds(p.reach)
	return c.At <= clock.Span(latest) && c.For <= clock.Span(longest)
}

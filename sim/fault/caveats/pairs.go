package caveats

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/wire"
)

// The caveats, and the targets that are no class of requests. They are keys in stored JSON.
const (
	lostRequest    = "lost request"
	lostReply      = "lost reply"
	lostConnection = "lost connection" // of a holder or a waiter, which has no request under way
	expiry         = "expiry"
	cutOff         = "cut off"

	holder = "holder"
	waiter = "waiter"
)

// Pairs counts how often each target met each caveat. A pair that was possible and did not fire has the count 0.
type Pairs map[string]map[string]int

// mostTargets bounds the pairs of a program whose paths have no common shapes.
const mostTargets = 200

func (p Pairs) add(target string, n int, caveats ...string) {
	if p[target] == nil {
		if p.countLike(target) >= mostTargets {
			return
		}
		p[target] = map[string]int{}
	}
	for _, c := range caveats {
		p[target][c] += n
	}
}

// countLike counts the places of stops apart from the other targets, so that they take no room from those.
func (p Pairs) countLike(target string) (n int) {
	for other := range p { //tidy:order-free it counts
		if isStopTarget(other) == isStopTarget(target) {
			n++
		}
	}
	return n
}

// Classes returns the names of the classes of requests that write, and of the others. Those whose paths vary come first,
// because a recipe works on such nodes, and only sets up the rest.
func (p Pairs) Classes() (writing, reading []string) {
	constant := func(name string) bool { return !strings.Contains(name, "*") }
	all := sorting.Keys(p)
	varying := slices.DeleteFunc(slices.Clone(all), constant)
	for _, target := range append(varying, slices.DeleteFunc(all, func(name string) bool { return !constant(name) })...) {
		operation, _, _ := strings.Cut(operationsOf(target)[0], ":")
		switch code, _ := wire.ParseOpCode(operation); {
		case target == holder || target == waiter || isFollowUp(target) || isStopTarget(target):
		case slices.Contains(writes, code):
			writing = append(writing, target)
		default:
			reading = append(reading, target)
		}
	}
	return writing, reading
}

// Pairs returns the pairs of the run, or nil if it had no request. Session returns a client's session timeout.
func (o *Observer) Pairs(log *history.Log, session func(client int) time.Duration) Pairs {
	if len(o.Classes.all) == 0 {
		return nil
	}
	o.dropStaleNames()
	p := Pairs{}
	if o.held || hasHolder(log) {
		p.add(holder, 0, lostConnection, expiry, cutOff)
	}
	if o.line.formed {
		p.add(waiter, 0, lostConnection, expiry, cutOff)
	}
	for _, c := range o.Classes.all {
		p.add(c.Name, 0, lostRequest, cutOff)
		if c.answered {
			p.add(c.Name, 0, expiry)
		}
		if c.losable {
			p.add(c.Name, 0, lostReply)
		}
	}
	for _, s := range log.FaultSpans() {
		target := targetOf(s.On.Fault)
		if target == "" || IsStep(target) || s.On.Hosts == nil || len(s.On.Hosts.Clients) != 1 {
			continue
		}
		if c := o.named[target]; c != nil {
			target = c.Name
		}
		if caveat := caveatOf(s, session); caveat != "" {
			p.add(target, 1, caveat)
		}
	}
	p.addStops(o.Faults.Ledger())
	return p
}

func hasHolder(log *history.Log) bool {
	for i := range log.Ops {
		if log.Ops[i].Kind == history.Acquire && log.Ops[i].Status == history.OK {
			return true
		}
	}
	for i := range log.Facts {
		if log.Facts[i].Kind == history.DeclaredLeader {
			return true
		}
	}
	return false
}

func targetOf(f *history.Fault) string {
	switch f.On {
	case fault.OnHolding:
		return holder
	case fault.OnWaiting:
		return waiter
	}
	return f.Request
}

// caveatOf returns what a fault has done to its client, or "". A partition counts only if it really outlasted the session.
func caveatOf(s history.FaultSpan, session func(client int) time.Duration) string {
	switch f := s.On.Fault; fault.Kind(f.Kind) {
	case fault.Expire:
		return expiry
	case fault.Cut, fault.Isolate:
		if s.End().Sub(s.On.At) > session(s.On.Hosts.Clients[0]) {
			return cutOff
		}
	case fault.Reset:
		return lostByReset[f.On]
	}
	return ""
}

var lostByReset = map[string]string{
	fault.OnRequest: lostRequest, fault.OnReplying: lostReply, fault.OnHolding: lostConnection, fault.OnWaiting: lostConnection,
}

// Sum adds the pairs of a run to those of a hunt, which may be nil, and returns the result.
func Sum(sum, more Pairs) Pairs {
	if sum == nil && len(more) > 0 {
		sum = Pairs{}
	}
	for _, target := range sorting.Keys(more) {
		for _, caveat := range sorting.Keys(more[target]) {
			sum.add(target, more[target][caveat], caveat)
		}
	}
	return sum
}

// Count returns how many pairs have fired, and a line for each target of the others.
func Count(p Pairs) (fired, all int, others []string) {
	for _, target := range sorting.Keys(p) {
		if isStopTarget(target) || p.isRenamed(target) {
			continue
		}
		missed := slices.DeleteFunc(sorting.Keys(p[target]), func(c string) bool { return p[target][c] > 0 })
		all += len(p[target])
		fired += len(p[target]) - len(missed)
		if len(missed) > 0 {
			others = append(others, fmt.Sprintf("  %s: %s", target, strings.Join(missed, ", ")))
		}
	}
	return fired, all, others
}

// Lines says how many pairs have fired. With verbose it says which have not, and where clients were stopped. It returns
// nothing if no fault was aimed.
func Lines(p Pairs, verbose bool) []string {
	if verbose {
		return append(pairLines(p, true), stopLines(p)...)
	}
	return pairLines(p, false)
}

func pairLines(p Pairs, verbose bool) []string {
	fired, all, others := Count(p)
	line := fmt.Sprintf("Aimed faults: tried %d of %d ways to disturb a request, a holder or a waiter", fired, all)
	switch {
	case fired == 0:
		return nil
	case fired == all:
		return []string{line + "."}
	case !verbose:
		return []string{line + "; -v lists the others."}
	}
	return append([]string{line + ". Not tried:"}, others...)
}

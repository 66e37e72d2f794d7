package cause

import (
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// This file finds the threads that have died, fallen silent, blocked, or got into a loop.

// taskErrors returns the exceptions that have ended tasks, the latest first: a program may survive many.
func (c *chooser) taskErrors() (all []Lead) {
	errors := c.goroutines.TaskErrors
	for i, e := range slices.Backward(errors) {
		if e.At <= c.end {
			all = append(all, Lead{Sign: TaskDied, Process: e.Client, Stack: e.Stack, Error: &errors[i]})
		}
	}
	return all
}

func (c *chooser) stoppedThreads(process int) (all []Lead) {
	if op := c.lastWords(process); op != nil {
		l := c.leadTo(Silenced, op)
		if c.isTakenOver(c.lastOfThread(op), op.Call) {
			l.Sign = Relieved
		}
		all = append(all, l)
	}
	if op := c.endlessRetry(process); op != nil {
		all = append(all, c.leadTo(Retried, op))
	}
	if op := c.lastPoll(process); op != nil {
		all = append(all, c.leadTo(Stopped, op))
	}
	for _, s := range c.sleepsAtViolation(process) {
		l := c.leadToWait(s)
		switch peers := c.peersOf(s); {
		case s.Ended && len(peers) > 0 && !slices.ContainsFunc(peers, func(o *recorded.Sleep) bool { return o.Client == process }):
			l.Sign = Ended
		case s.Ended || c.end.Sub(s.From) <= maxPause:
			continue
		case blocking.MatchString(s.In):
			l.Sign = Blocked
		case len(peers) > 0 && !slices.ContainsFunc(peers, func(o *recorded.Sleep) bool { return o.Stack == s.Stack }) && c.isCommon(l.Last):
			l.Sign = Astray
		default:
			continue
		}
		all = append(all, l)
	}
	return all
}

// blocking matches the calls in which a thread with nothing to do does not wait.
var blocking = regexp.MustCompile(`^(a lock|chan send|sync\.(RW)?Mutex\..*|Reentrant.*|(Read|Write)Lock\.lock.*|.*Future(Task)?\.(get|join|result)|.*Queue\.put)$`)

// peersOf returns the other sleeps at the violation that are of the same thread, in any process.
func (c *chooser) peersOf(s *recorded.Sleep) (all []*recorded.Sleep) {
	for _, p := range c.index.Processes {
		for _, o := range c.sleepsAtViolation(p.Client) {
			if o != s && !o.Ended && c.goroutines.same(s.Stack, o.Stack) {
				all = append(all, o)
			}
		}
	}
	return all
}

// lastPoll returns the last request of a thread that has repeated it without watches, and has made none since a fault. A thread
// that waits somewhere has not ended. The result may be nil.
func (c *chooser) lastPoll(process int) *history.Op {
	const manyRounds = 3
	g, rounds := c.goroutines, map[attempt]int{}
	for _, op := range c.sent[process] {
		rounds[c.attemptOf(op)]++
	}
	for _, op := range slices.Backward(c.sent[process]) {
		a := c.attemptOf(op)
		isFrequent := rounds[a] >= manyRounds
		delete(rounds, a)
		if !isFrequent || c.end.Sub(op.CallAt) <= maxBackoff || c.lastOfThread(op) != op || !c.runsOn(op) {
			continue
		}
		watches := slices.ContainsFunc(c.sent[process], func(o *history.Op) bool { return o.Watches && g.same(a.site, g.SiteOf(o.Call)) })
		if wait := c.waitAfter(op); !watches && (wait == nil || wait.Ended) && c.faultFollows(op) {
			return op
		}
	}
	return nil
}

// faultFollows reports whether a fault was in effect soon after a request.
func (c *chooser) faultFollows(op *history.Op) bool {
	return slices.ContainsFunc(c.index.Faults(), func(f held.Fault) bool { return op.CallAt <= f.End() && f.On.At.Sub(op.CallAt) <= maxPause })
}

// lastWords returns the latest failed request or complaint after which a thread that used to make requests has made none.
func (c *chooser) lastWords(process int) *history.Op {
	troubles := slices.DeleteFunc(slices.Clone(c.Complaints), func(op *history.Op) bool { return op.Client != process })
	for _, op := range c.sent[process] {
		if op.Status == history.Unknown || isRefused(op) {
			troubles = append(troubles, op)
		}
	}
	sorting.Func(troubles, byCall)
	return held.Last(troubles, func(op *history.Op) bool {
		last := c.lastOfThread(op)
		return last != nil && last.Call <= op.Call && c.runsOn(op) && c.end.Sub(op.CallAt) > maxPause
	})
}

// lastOfThread returns the last request of the thread that made an operation, or nil if that is not known.
func (c *chooser) lastOfThread(op *history.Op) *history.Op {
	g := c.goroutines
	of := sender{op.Client, g.SiteOf(op.Call)}
	if c.lastSent == nil {
		c.lastSent = map[sender]*history.Op{}
	}
	if _, known := c.lastSent[of]; !known {
		c.lastSent[of] = held.Last(c.sent[op.Client], func(o *history.Op) bool { return g.same(of.site, g.SiteOf(o.Call)) })
	}
	return c.lastSent[of]
}

// sender is a call site in a process.
type sender struct {
	process int
	site    recorded.StackID
}

// A write is retried without end if its last attempts have failed, and the last is recent.
const (
	manyAttempts = 5
	maxBackoff   = 15 * time.Second
)

// endlessRetry returns the last attempt of such a write, or nil.
func (c *chooser) endlessRetry(process int) *history.Op {
	failures := map[attempt]int{}
	var found *history.Op
	for _, op := range c.sent[process] {
		a := c.attemptOf(op)
		if isRead(op) || !c.hasFailed(op) {
			delete(failures, a)
			continue
		}
		failures[a]++
		if failures[a] >= manyAttempts && c.At.Sub(op.CallAt) <= maxBackoff && !c.tree.createsDirectory(op) {
			found = op
		}
	}
	if found == nil || failures[c.attemptOf(found)] < manyAttempts { // it has succeeded since
		return nil
	}
	return found
}

// attempt is equal for a request and its repeats.
type attempt struct {
	site  recorded.StackID
	paths string
}

func (c *chooser) attemptOf(op *history.Op) attempt {
	return attempt{c.goroutines.SiteOf(op.Call), strings.Join(c.pathsOf(op), " ")}
}

// hasFailed also knows a multi, whose error is that of one part.
func (c *chooser) hasFailed(op *history.Op) bool {
	return op.Status == history.Fail || slices.ContainsFunc(c.partsOf(op), func(p recorded.Part) bool { return p.Error != "" })
}

// addBlockedThread adds the wait of the first thread that others are waiting for, whether its lead is shown or not: it is blocked,
// or has been asleep since before the event of its own watch arrived.
func (c *chooser) addBlockedThread(candidates []Lead) {
	for _, l := range candidates {
		wait := l.Wait
		if l.Event != nil {
			wait = c.waitAfter(l.Request)
		}
		if wait != nil && !wait.Ended && (l.Sign == Blocked || l.Event != nil && wait.From <= l.Event.At) {
			c.add(Event{Sleep: wait}, 1).Needed = true
			return
		}
	}
}

// isCommon reports whether another process has made a request from the same place. Threads that began in one function may still
// have different roles. The request may be nil.
func (c *chooser) isCommon(request *history.Op) bool {
	if request == nil {
		return false
	}
	site := c.goroutines.SiteOf(request.Call)
	return slices.ContainsFunc(c.index.Ops, func(op history.Op) bool { return op.Client != request.Client && c.goroutines.SiteOf(op.Call) == site })
}

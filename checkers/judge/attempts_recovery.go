package judge

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers/properties"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// suffering is the time in which one fault may make the calls of one process fail.
type suffering struct {
	began, ended clock.Instant // of the fault, with the restarts and retransmissions that follow it
	// back is when the process was seen to reach its service again. If it was not, stayedAway is set, and back is when it should have.
	back       clock.Instant
	stayedAway bool
	recovered  clock.Instant
}

func (s suffering) covers(call *history.Fact) bool {
	return s.began <= call.At && call.Guest.Since <= s.recovered
}

// caller is what the history shows of one process.
type caller struct {
	process  int
	calls    []*history.Fact // the ends of its attempts
	suffered []suffering
	// onlyZooKeeper says that it has dialed nothing else. The other dials of a server are not recorded.
	onlyZooKeeper bool
	// start is the time until its service first answered. It is nil if that was ready from the beginning.
	start *suffering
}

// attempts is the evidence about the failed calls of a run.
type attempts struct {
	callers []*caller
	wait    *recorded.Wait // nil if the run has not waited for a recovery
	health  properties.Health
	// stopped is from when programs may have been told to stop, and rivalsStopped when a quiet end has done that.
	stopped, rivalsStopped clock.Instant
}

func (j *judge) attemptsOfRun() *attempts {
	if j.attempts != nil {
		return j.attempts
	}
	a := &attempts{health: properties.HealthOf(j.Index), stopped: j.StoppedAt(), rivalsStopped: clock.Never}
	for i := range j.Facts {
		switch f := &j.Facts[i]; {
		case f.Kind == factkind.RivalsStopped:
			a.rivalsStopped = min(a.rivalsStopped, f.At)
		case f.Guest == nil:
		case f.Kind == factkind.PropertiesAwaited:
			a.wait, a.stopped = f.Guest.Wait, min(a.stopped, f.At)
		case f.Kind == history.Dialed && f.Client != 0:
			a.callerOf(f.Client)
		case (f.Kind == factkind.AttemptSucceeded || f.Kind == factkind.AttemptFailed) && f.Guest.Statement != nil:
			c := a.callerOf(f.Client)
			c.calls = append(c.calls, f)
		}
	}
	if a.wait == nil && j.Healed != nil {
		a.stopped = min(a.stopped, j.Healed.At)
	}
	for _, f := range j.Faults() {
		for _, process := range f.Hit {
			a.callerOf(process)
		}
	}
	j.attempts = a
	for _, c := range a.callers {
		j.addSufferings(c)
	}
	return a
}

// callerOf adds a process that is not yet known.
func (a *attempts) callerOf(process int) *caller {
	c := held.First(a.callers, func(c *caller) bool { return c.process == process })
	if c == nil {
		c = &caller{process: process}
		a.callers = append(a.callers, c)
	}
	return c
}

// onlyReorders reports whether a fault does no more than a healthy network may do.
func onlyReorders(f held.Fault) bool {
	return f.Is(string(fault.Hold), string(fault.QuietEnd), string(fault.SlowThread))
}

func (j *judge) addSufferings(c *caller) {
	c.onlyZooKeeper = c.process > 0 && j.usesZooKeeper(c.process) && !j.hasDialed(c.process, false)
	outageBegan, recovered := clock.Instant(0), clock.Instant(-1)
	for _, f := range j.Faults() {
		if onlyReorders(f) || !f.MayReach(c.process) && len(f.Hit) > 0 {
			continue
		}
		if f.On.At > recovered { // otherwise its library goes on backing off
			outageBegan = f.On.At
		}
		s := j.sufferingOf(c, outageBegan, j.endOfEffects(f))
		s.began = f.On.At
		c.suffered, recovered = append(c.suffered, s), max(recovered, s.recovered)
	}
	if len(c.calls) > 0 && j.startedBeforeService(c) {
		s := j.sufferingOf(c, 0, c.calls[0].Guest.Since)
		s.recovered = s.back
		c.start = &s
	}
}

// endOfEffects returns when a fault was over, TCP had retransmitted, and the servers that it stopped were running again.
func (j *judge) endOfEffects(f held.Fault) clock.Instant {
	w := j.attempts.wait
	if w == nil {
		return clock.Never
	}
	end := min(f.Felt, w.Since)
	for _, process := range f.Hit {
		i := slices.IndexFunc(j.Facts, func(x history.Fact) bool {
			return x.Seq > f.On.Seq && x.Kind == history.Started && x.Server == -process
		})
		stops := func(x history.Fact) bool {
			return x.Kind == history.Stopped && x.Server == -process && f.On.At <= x.At && x.At <= end
		}
		if i >= 0 && slices.ContainsFunc(j.Facts[:i], stops) {
			end = max(end, j.Facts[i].At)
		}
	}
	return end
}

func (j *judge) sufferingOf(c *caller, began, ended clock.Instant) suffering {
	w := j.attempts.wait
	if w == nil {
		return suffering{began: began, ended: ended, back: clock.Never, recovered: clock.Never}
	}
	limit, back := ended.Add(properties.Patience(w, ended.Sub(began))), ended
	if j.usesZooKeeper(c.process) {
		back = j.reconnectedAt(c.process, ended, limit)
	}
	if !c.onlyZooKeeper && len(c.calls) > 0 {
		back = max(back, c.workedAgainAt(ended))
	}
	s := suffering{began: began, ended: ended, back: min(back, limit), stayedAway: back > limit}
	if exit := j.Process(c.process).Returned; exit != nil {
		s.back = min(s.back, max(ended, exit.At))
	}
	s.recovered = s.back.Add(w.Recovery)
	return s
}

// reconnectedAt returns since when ZooKeeper has answered a process after a fault, or clock.Never. A process may have several
// sessions, so each counts that it resumes, or finds expired, before the limit.
func (j *judge) reconnectedAt(process int, ended, limit clock.Instant) clock.Instant {
	first, last := clock.Never, ended
	for _, op := range j.Requests(process, 0, held.Endless) {
		if !held.IsHandshake(op) {
			continue
		}
		// A message that was already on its way shows nothing.
		if op.Status == history.OK && (op.CallAt >= ended || op.Detail != nil && op.Detail.HeardAt > ended.Add(held.ReplyTime)) {
			first = min(first, op.ReturnAt)
		}
		opensSession := op.Status == history.OK && j.Session(op.Session).Opened() == op.Call
		if !opensSession && op.ReturnAt <= limit && !j.faultBeganBetween(ended, op.CallAt, process) {
			last = max(last, op.ReturnAt)
		}
	}
	return max(first, last)
}

// faultBeganBetween reports whether a later fault, which has a recovery of its own, may have reached a process.
func (j *judge) faultBeganBetween(from, to clock.Instant, process int) bool {
	return slices.ContainsFunc(j.Faults(), func(f held.Fault) bool {
		return f.MayReach(process) && !onlyReorders(f) && from < f.On.At && f.On.At <= to
	})
}

// workedAgainAt returns by when each of the calls that it made after an instant had succeeded once, or clock.Never.
// Nothing else shows that a service is back whose traffic is not decoded.
func (c *caller) workedAgainAt(from clock.Instant) clock.Instant {
	firstSuccess := map[string]clock.Instant{}
	for _, call := range c.calls {
		name := call.Guest.Statement.Name
		if at, known := firstSuccess[name]; call.Guest.Since < from || known && at != clock.Never {
			continue
		}
		firstSuccess[name] = clock.Never
		if call.Kind == factkind.AttemptSucceeded {
			firstSuccess[name] = call.At
		}
	}
	for _, at := range firstSuccess { //tidy:order-free takes a maximum
		from = max(from, at)
	}
	return from
}

// startedBeforeService reports whether a process may have had to wait for its servers without any fault.
func (j *judge) startedBeforeService(c *caller) bool {
	if !c.onlyZooKeeper {
		return j.GuestServers || j.hasDialed(c.process, false)
	}
	hello := held.First(j.Requests(c.process, 0, held.Endless), held.IsHandshake)
	return hello == nil || hello.Status != history.OK || j.firstFailedDial(c.process, 0, hello.CallAt) != clock.Never
}

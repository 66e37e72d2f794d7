package properties

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
)

// Healthy is a clause that says what the history shows about a healthy time.
const Healthy = "no fault lasted, all processes were connected, and no abandoned session lived"

// Health has the times in which the history shows that nothing was wrong, although the recovery time may not have been over.
// Each begins held.ReplyTime after the last trouble.
type Health struct{ times held.Intervals }

// HealthOf finds no such time in a test with other servers than ZooKeeper's, whose recovery the history does not show.
// Nor does it if the test has asked for a longer recovery than the usual one.
func HealthOf(x *held.Index) Health {
	end := endOfWait(x.Log)
	if end == nil || !x.ZooKeeper || x.GuestServers || end.Guest.Wait.Recovery > end.Guest.Wait.Stay {
		return Health{}
	}
	trouble := disturbances(x.Log, end)
	for _, f := range x.Faults() {
		p := f.Noticeable().Until(end.Guest.Wait.Since)
		if f.Is("redeploy", "restore") { // the nodes that a call needs may be gone for good
			p.To = end.At
		}
		trouble = append(trouble, p)
	}
	for _, f := range x.Delays() {
		trouble = append(trouble, held.DelayOf(f))
	}
	for _, p := range slices.Concat(x.Processes, x.Retired) {
		trouble = append(trouble, disconnections(x, p, end.At)...)
	}
	for i := range trouble {
		trouble[i].To = min(trouble[i].To, end.At).Add(held.ReplyTime)
	}
	return Health{trouble.Gaps(held.Between(0, end.At))}
}

// Around returns when the healthy time began that includes all of a period, if there is one. The instant at which a fault begins is
// not healthy, because a fault that aims at a request fails it at once.
func (h Health) Around(from, to clock.Instant) (since clock.Instant, found bool) {
	for _, p := range h.times {
		if p.From <= from && to < p.To {
			return p.From, true
		}
	}
	return 0, false
}

// disconnections returns the times in which a process had no connection, or had a session without one.
// A connection counts only until the last message that arrived on it.
func disconnections(x *held.Index, p *held.Process, end clock.Instant) (all held.Intervals) {
	sessions := x.Sessions(p.Client)
	if len(sessions)+len(p.Dials) == 0 {
		return nil
	}
	var connected held.Intervals
	for _, s := range sessions {
		var own held.Intervals
		for _, hello := range s.Handshakes {
			if hello.Detail != nil {
				own = append(own, held.Between(hello.ReturnAt, hello.Detail.HeardAt))
			}
		}
		if len(own) == 0 {
			continue
		}
		life := held.Between(own[0].From, end)
		if s.Closed != nil {
			life.To = s.Closed.At
		}
		all, connected = append(all, own.Gaps(life)...), append(connected, own...)
	}
	if p.Returned != nil {
		end = p.Returned.At
	}
	return append(all, connected.Gaps(held.Between(0, end))...)
}

// unexcused returns the times in which no fault excuses a failure or a delay. They may overlap.
func unexcused(log *history.Log) held.Intervals {
	x, end := held.Of(log), endOfWait(log)
	if end == nil {
		if faults := x.Faults(); len(faults) > 0 {
			return held.Intervals{held.Between(0, faults[0].On.At)}
		}
		return held.Intervals{held.Between(0, x.StoppedAt())}
	}
	calm := calmPeriods(log, end)
	calm[len(calm)-1].To = end.At
	return append(calm, HealthOf(x).times...)
}

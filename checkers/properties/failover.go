package properties

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// absences are the times in which servers of an ensemble are down or silent. While the others have a quorum, a client must
// find them, so the clocks of deadlines stop only when a server leaves and when it returns.
type absences struct {
	quorum *recorded.Quorum // nil: each fault stops the clocks for as long as it lasts
	all    []absence
}

type absence struct {
	held.Interval
	servers []int
}

// serversRemovedBy returns the servers that a fault takes away entirely, if it does nothing else. A server that is only slow,
// or has lost some of its links, can keep its clients and hold up the others.
func serversRemovedBy(f held.Fault) []int {
	if hosts := f.On.Hosts; hosts != nil && len(hosts.Clients) == 0 && f.Is("kill", "powerloss", "pause", "isolate") {
		return hosts.Servers
	}
	return nil
}

// add reports whether it has taken an outage, which it does if that is of the ensemble alone.
func (a *absences) add(p held.Interval, servers []int) bool {
	if a.quorum == nil || len(servers) == 0 || slices.Max(servers) > a.quorum.Servers {
		return false
	}
	a.all = append(a.all, absence{p, servers})
	return true
}

// count returns how many servers are away at some time of a period.
func (a *absences) count(p held.Interval) int {
	var servers []int
	for _, x := range a.all {
		if x.Touches(p) {
			servers = append(servers, x.servers...)
		}
	}
	slices.Sort(servers)
	return len(slices.Compact(servers))
}

// failOver is how long a client may spend on the servers that are away in a period.
func (a *absences) failOver(p held.Interval) time.Duration {
	if a.quorum == nil {
		return 0
	}
	return time.Duration(a.count(p)) * a.quorum.FailOver
}

// withDials extends a handshake by the dials that may have gone unanswered before it. Each new connection may try such a server first.
func (a *absences) withDials(handshake held.Interval) held.Interval {
	return held.Between(max(0, handshake.From.Add(-a.failOver(handshake))), handshake.To)
}

// disturbances returns the parts of the absences in which no clock runs.
func (a *absences) disturbances() (all held.Intervals) {
	for _, x := range a.all {
		leaving := held.Between(x.From, x.From)
		all = append(all, held.Between(x.From, min(x.To, x.From.Add(a.failOver(leaving)))), held.Between(x.To, x.To))
		if a.count(leaving) > a.quorum.Tolerates {
			all = append(all, a.withoutQuorum(leaving))
		}
	}
	return all
}

// withoutQuorum extends an instant at which too many servers are away, until enough are back and have been found.
func (a *absences) withoutQuorum(p held.Interval) held.Interval {
	back := p.To
	for _, x := range a.all {
		back = max(back, x.To)
	}
	for _, x := range a.all {
		if after := held.Between(x.To+1, x.To+1); x.To >= p.From && x.To < back && a.count(after) <= a.quorum.Tolerates {
			back = x.To
		}
	}
	return held.Between(p.From, back.Add(a.failOver(held.Between(back+1, back+1))))
}

// endOfLongestAbsence returns when the longest fault ends, if that only keeps a minority away, and has lengthened the recovery
// time. Otherwise it returns 0. With that recovery time, no clock would run before the servers are back.
func endOfLongestAbsence(log *history.Log, w *recorded.Wait) (end clock.Instant) {
	if w.Quorum == nil || w.Quorum.Recovery == 0 {
		return 0
	}
	var longest time.Duration
	for _, f := range held.Of(log).Faults() {
		p, away := f.Active().Until(w.Since), serversRemovedBy(f)
		if p.Length() <= longest {
			continue
		}
		longest, end = p.Length(), 0
		if len(away) > 0 && len(away) <= w.Quorum.Tolerates && slices.Max(away) <= w.Quorum.Servers {
			end = p.To
		}
	}
	return end
}

// IsLongAbsence reports whether a fault has by now kept servers away for longer than programs have to converge.
func IsLongAbsence(s history.FaultSpan, w recorded.Wait) bool {
	return len(serversRemovedBy(held.Fault{FaultSpan: s})) > 0 && min(s.End(), w.Since).Sub(s.On.At) > w.Converge
}

// FailedOverAt returns since when clients could work with a quorum, in a history that ends just before an absent server returns.
// That is the time of the return if anything else is still wrong.
func FailedOverAt(log *history.Log, back *history.Fact, w recorded.Wait) (since clock.Instant) {
	w.Since = back.At
	for _, d := range disturbances(log, &history.Fact{Seq: back.Seq, At: back.At, Guest: &history.Guest{Wait: &w}}) {
		if d.From < back.At {
			since = max(since, min(d.To, back.At))
		}
	}
	return since
}

package programs

import (
	"cmp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/wire"
)

// The limits for a client of a healthy service.
const (
	// maxAttempts is how many connection attempts may fail in a row, and how many sessions may be dropped.
	maxAttempts = 4
	// A retry storm has stormLength requests or more, lasts held.StormTime, and sends each within held.StormGap of the last reply.
	stormLength = 200
)

// checkSessions checks that each ZooKeeper client gets a session and comes to rest, from when the service answers again
// to the end of the settle time.
func checkSessions(x *run, r *checkers.Result) {
	checkRepeats(x, r)
	up := x.serviceBack()
	for _, g := range x.Processes {
		connections := 0
		for _, op := range x.SentBy(g, checkers.Endless) {
			if held.IsHandshake(op) && op.Status == history.OK {
				connections++
			}
		}
		r.Examined(connections)
		if connections > 1 {
			r.Threat(reconnected, 1)
		}
		if up == nil || len(x.Censuses) == 0 {
			continue
		}
		end := x.Censuses[0]
		requests := slices.DeleteFunc(x.SentBy(g, end.Seq), func(op *history.Op) bool { return op.Call < up.Return })
		checkRecovery(r, g, up, failedAttempts(g, requests, up.Return, end.Seq))
		checkReconnects(r, g, requests, end)
		checkRetries(r, g, requests, end)
		for _, stop := range x.stops() {
			x.activityOf(g, up.ReturnAt.Add(held.RejoinTime), stop).check(r)
		}
	}
}

// serviceBack returns the first request of the probe client that succeeded after the faults, or nil.
func (x *run) serviceBack() *history.Op {
	for i := range x.Ops {
		if op := &x.Ops[i]; x.Healed != nil && isProbe(op) && op.Status == history.OK && op.Call > x.Healed.Seq {
			return op
		}
	}
	return nil
}

func isProbe(op *history.Op) bool {
	return op.Client == probe && (op.Kind == history.Wire || op.Kind == history.Probe)
}

// attempt is a dial or a handshake that failed.
type attempt struct {
	position uint64
	at       clock.Instant
	shape    string
	text     string
}

// failedAttempts returns those between two positions that no successful handshake follows.
func failedAttempts(g *held.Process, requests []*history.Op, from, to uint64) (all []attempt) {
	if ok := held.Last(requests, func(op *history.Op) bool { return held.IsHandshake(op) && op.Status == history.OK }); ok != nil {
		from = ok.Return
	}
	for _, f := range g.Dials {
		if f.Guest.ZooKeeper && f.Guest.Error != "" && from < f.Seq && f.Seq < to {
			all = append(all, attempt{f.Seq, f.At, "its dials fail", "dial " + f.Guest.Address + ": " + f.Guest.Error})
		}
	}
	for _, op := range requests {
		switch {
		case !held.IsHandshake(op) || op.Call < from:
		case op.Status == history.Fail:
			all = append(all, attempt{op.Call, op.CallAt, "it keeps offering an expired session", "session " + op.Session.String() + " has expired"})
		case op.Status == history.Unknown:
			all = append(all, attempt{op.Call, op.CallAt, "its handshakes fail", "the connection ended during the handshake"})
		}
	}
	sorting.Func(all, func(a, b attempt) int { return cmp.Compare(a.position, b.position) })
	return all
}

// Reconnecting returns the running clients whose attempts to connect have all failed since the service has been back, until that
// has lasted for the patience. It leaves out one that dials without a pause, which is a finding already. The history must be sorted.
func Reconnecting(l *history.Log, now clock.Instant, patience time.Duration) (clients []int) {
	if !hasDialedSinceFaults(l) { // most runs, which are spared an index
		return nil
	}
	atMoment(l, now, func(m *moment) {
		if m.calm == clock.Never || now.Sub(m.calm) >= patience {
			return
		}
		for _, g := range m.Processes {
			a := m.activityOf(g, m.calm, now)
			failed := failedAttempts(&held.Process{Dials: a.dials}, a.requests, 0, checkers.Endless)
			isFailing := len(failed) > 0 && failed[len(failed)-1].at.Sub(m.calm) >= held.RejoinTime
			if isFailing && m.IsRunning(g.Client, checkers.Endless) && !a.dialsWildly(held.StormTime) {
				clients = append(clients, g.Client)
			}
		}
	})
	return clients
}

func checkRecovery(r *checkers.Result, g *held.Process, up *history.Op, failed []attempt) {
	if len(failed) <= maxAttempts {
		return
	}
	first, latest := failed[0], failed[len(failed)-1]
	if latest.at.Sub(first.at) < held.RejoinTime {
		return
	}
	r.Examined(1)
	r.Find(Recovers, latest.shape, outcome.Bug, []uint64{up.Call, first.position, latest.position},
		"the service answers again since %s, but all %d attempts of %s to connect from %s to %s failed (%s)", up.ReturnAt, len(failed), who(r, g.Client), first.at, latest.at, latest.text)
}

// checkReconnects finds a client that keeps dropping connections. One that closes each session properly only polls.
func checkReconnects(r *checkers.Result, g *held.Process, requests []*history.Op, end *held.Census) {
	closed := map[wire.SessionID]bool{}
	var dropped []*history.Op
	for _, op := range slices.Backward(requests) {
		closed[op.Session] = closed[op.Session] || held.IsClose(op)
		if held.IsHandshake(op) && op.Status == history.OK && !closed[op.Session] && op.CallAt.Sub(end.Guest.Since) > held.Recently {
			dropped = append(dropped, op)
		}
	}
	if len(dropped) > maxAttempts && end.At.Sub(dropped[0].CallAt) < held.Recently {
		reportReconnects(r, g.Client, dropped[len(dropped)-1], dropped[0], len(dropped))
	}
}

func reportReconnects(r *checkers.Result, client int, first, latest *history.Op, times int) {
	r.Find(Rests, "it keeps reconnecting", outcome.Bug, []uint64{first.Call, latest.Call},
		"%s connected %d times from %s to %s, without any fault, and closed none of the sessions", who(r, client), times, first.CallAt, latest.CallAt)
}

// checkRetries finds a client that sends requests back to back until the end, long after it was told to stop, and changes nothing.
func checkRetries(r *checkers.Result, g *held.Process, requests []*history.Op, end *held.Census) {
	if len(requests) < stormLength || end.At.Sub(requests[len(requests)-1].CallAt) > held.ReplyTime {
		return
	}
	i := len(requests) - 1
	for i > 0 && requests[i].CallAt.Sub(checkers.When(requests[i-1])) <= held.StormGap && !changesState(requests[i-1]) {
		i--
	}
	storm := requests[i:]
	first, latest := storm[0], storm[len(storm)-1]
	if len(storm) >= stormLength && latest.CallAt.Sub(max(first.CallAt, end.Guest.Since)) >= held.StormTime {
		reportStorm(r, g.Client, storm)
	}
}

func reportStorm(r *checkers.Result, client int, storm []*history.Op) {
	first, latest := storm[0], storm[len(storm)-1]
	name := slices.MinFunc(storm[len(storm)-stormLength:], func(a, b *history.Op) int { return cmp.Compare(a.Name, b.Name) }).Name
	r.Find(Rests, "a storm of "+name, outcome.Bug, []uint64{first.Call, latest.Call},
		"%s sent %d requests without a pause from %s to %s; the last is %s %s", who(r, client), len(storm), first.CallAt, latest.CallAt, latest.Name, latest.Path)
}

func changesState(op *history.Op) bool {
	code, known := wire.ParseOpCode(op.Name)
	return known && code.IsWrite() && op.Status == history.OK
}

func hasDialedSinceFaults(l *history.Log) bool {
	healed := slices.IndexFunc(l.Facts, func(f history.Fact) bool { return f.Kind == history.Healed })
	return slices.ContainsFunc(l.Facts[healed+1:], func(f history.Fact) bool { return f.Kind == history.Dialed })
}

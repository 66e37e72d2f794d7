package runner

import (
	"slices"
	"strings"
	"unicode"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/guest"
)

// How much of the traffic is kept.
const (
	exchangeBytes  = 240    // of each direction
	maxExchanges   = 20_000 // during a run
	keptUnanswered = 6      // of each client, in the history
)

func awaitsTraffic(c fault.Clause) bool { return c.On == fault.OnRequest || c.On == fault.OnReply }

// tapTraffic observes the connections that a client makes to serving roles, which no decoder understands, for triggers and for reports.
func (w *world) tapTraffic(spec *guest.Spec, role resolved.Role) {
	keeps := w.options.History && !passesVariables(role)
	if !role.Calls || !keeps && !slices.ContainsFunc(w.plan.Faults, awaitsTraffic) {
		return
	}
	decode := spec.Decode
	spec.Decode = func(log *history.Log, client int, port net.Port) guest.Tap {
		if t := decode(log, client, port); t != nil {
			return t
		}
		return &trafficTap{w: w, client: client, keeps: keeps}
	}
}

// passesVariables reports whether the role gets variables whose values no finding may store. It might send them.
func passesVariables(r resolved.Role) bool {
	return r.Command != nil && slices.ContainsFunc(r.Command.Env, func(v string) bool { return !strings.Contains(v, "=") })
}

// trafficTap takes each write for a request, and each segment that arrives for a reply.
type trafficTap struct {
	w      *world
	client int
	keeps  bool
	last   *history.Exchange // nil until the client sends
}

func (t *trafficTap) Sent(at clock.Instant, b []byte) {
	if t.w.sim.ClientDid(t.client, fault.OnRequest); !t.keeps {
		return
	}
	if t.last == nil || t.last.Received != "" {
		t.last = &history.Exchange{At: at, Client: t.client}
		t.w.exchanges.add(t.last)
	}
	t.last.Sent = extended(t.last.Sent, b)
}

func (t *trafficTap) Got(_ clock.Instant, b []byte) {
	if t.w.sim.ClientDid(t.client, fault.OnReply); t.last != nil {
		t.last.Received = extended(t.last.Received, b)
	}
}

func (t *trafficTap) Broken(clock.Instant) {
	if t.last != nil {
		t.last.Broken = t.last.Received == ""
	}
}

func extended(text string, b []byte) string {
	return text + string(b[:min(len(b), exchangeBytes-len(text))])
}

// exchanges are those of a run, oldest first.
type exchanges []*history.Exchange

func (all *exchanges) add(x *history.Exchange) {
	if len(*all) == maxExchanges {
		*all = slices.Delete(*all, 0, maxExchanges/2)
	}
	*all = append(*all, x)
}

// notable returns the last exchange of each client before each fault and each failure that a program saw, and its first
// few that got no reply. Those of binary protocols are left out.
func (all exchanges) notable(log *history.Log) (kept []history.Exchange) {
	moments, unanswered := turningPoints(log), map[int]int{}
	last := make([]bool, len(all))
	next := map[int]clock.Instant{} // by client: when its following exchange began
	for i, x := range slices.Backward(all) {
		until, followed := next[x.Client]
		last[i] = slices.ContainsFunc(moments, func(at clock.Instant) bool { return x.At <= at && (!followed || at < until) })
		next[x.Client] = x.At
	}
	for i, x := range all {
		if !isText(x.Sent + x.Received) {
			continue
		}
		if x.Received == "" {
			unanswered[x.Client]++
		}
		if last[i] || x.Received == "" && unanswered[x.Client] <= keptUnanswered {
			kept = append(kept, *x)
		}
	}
	return kept
}

// turningPoints returns when the faults began, and the moment before each process first found something wrong.
func turningPoints(log *history.Log) (all []clock.Instant) {
	failed := map[int]bool{}
	fails := func(client int, at clock.Instant) {
		if !failed[client] {
			failed[client], all = true, append(all, at-1) // what it sends at the same instant comes after the failure
		}
	}
	for i := range log.Facts {
		switch f := &log.Facts[i]; f.Kind {
		case history.FaultOn:
			all = append(all, f.At)
		case history.ProcessFailed, history.StackPrinted:
			fails(f.Client, f.At)
		}
	}
	for i := range log.Ops {
		if op := &log.Ops[i]; op.Kind == history.Observation && op.Text != "" {
			fails(op.Client, op.CallAt)
		}
	}
	return all
}

func isText(s string) bool {
	return !strings.ContainsFunc(s, func(r rune) bool { return r > unicode.MaxASCII || !unicode.IsPrint(r) && !unicode.IsSpace(r) })
}

package patterns

import (
	"cmp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/opname"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads"
)

// The workloads of the built-in recipes make calls give up and requests fail. But the clean-up or the retry then takes a few
// milliseconds, in which a rival seldom acts.

var heldCalls = &Pattern{
	Name: "held-calls",
	Summary: "Several requests in a row are delayed while a call of a built-in recipe gives up, retries or releases. " +
		"Meanwhile a rival makes its next call, a third party deletes nodes, or the connection breaks.",
	Needs: []Need{needsFaults, {"an `api-` scenario of recipes", func(s *System) bool { return len(s.RecipeCalls) > 0 }}, needsKind(fault.SlowLink)},
	Share: oneIn(2),
	Draw:  holdCalls,
}

const heldCallsPerPlan = 12

func holdCalls(d *Draft) {
	var lots []int
	for i, op := range d.RecipeCalls {
		if op.At < d.Duration && op.Do != opname.Intrude {
			lots = append(lots, slices.Repeat([]int{i}, 1+2*min(1, len(op.Inject)))...) // a call that will fail is likelier
		}
	}
	d.Ops = slices.Clone(d.RecipeCalls)
	for i := range min(heldCallsPerPlan, len(lots)) {
		own := drawer{d.Menu, d.Key.Int(uint64(i))}
		call := d.Ops[rng.Pick(own.key.Of("call"), lots...)]
		if at := call.At + rng.Pick[clock.Span](own.key.Of("from"), 0, 0, call.Within, call.For); at < d.Duration {
			d.Add(own.holdCall(fault.Client(call.Client), at)...)
			meanwhile := at + own.span("meanwhile", 10*time.Millisecond, shortestCallHold)
			d.summonRival(call.Client, meanwhile)
			d.intrude(own.key.Of("intrusion"), meanwhile)
		}
	}
	sorting.Stable(d.Ops, func(a, b workloads.Op) int { return cmp.Or(cmp.Compare(a.Client, b.Client), cmp.Compare(a.At, b.At)) })
}

const shortestCallHold = 100 * time.Millisecond

// holdCall holds some of a client's next requests. The one before them may lose its connection, or even its session.
func (d drawer) holdCall(client fault.Who, at clock.Span) (all []fault.Clause) {
	first := 1 + int(d.key.Of("first").Below(6))
	for i := range 1 + int(d.key.Of("count").Below(3)) {
		c := held(fault.Hold, "", first+i, d.span("limit", shortestCallHold, d.Session/6))
		c.At, c.Of = at, client
		all = append(all, c)
	}
	before := fault.Clause{Kind: fault.Reset, Who: client, At: at, On: fault.OnRacing, Nth: max(1, first-1)}
	if d.key.Of("expiry").Chance(1, 4) {
		before.Kind, before.For = fault.Cut, d.pastSession()
	}
	if d.key.Of("broken").Chance(1, 4) {
		all = append(all, before)
	}
	return all
}

// summonRival makes the next call of any other client begin earlier.
func (d *Draft) summonRival(held int, at clock.Span) {
	var next *workloads.Op
	for i := range d.Ops {
		op := &d.Ops[i]
		upcoming := op.Client != held && op.Do != opname.Intrude && at <= op.At && op.At < at+clock.Span(time.Second)
		if upcoming && (next == nil || op.At < next.At) {
			next = op
		}
	}
	if next != nil {
		next.At = at
	}
}

// intrude repeats one of the plan's intrusions, if it has any.
func (d *Draft) intrude(key rng.Key, at clock.Span) {
	intrusions := slices.DeleteFunc(slices.Clone(d.RecipeCalls), func(op workloads.Op) bool { return op.Do != opname.Intrude })
	if len(intrusions) > 0 {
		op := rng.Pick(key, intrusions...)
		op.At = at
		d.Ops = append(d.Ops, op)
	}
}

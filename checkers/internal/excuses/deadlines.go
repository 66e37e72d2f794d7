package excuses

import (
	"cmp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Deadline is by when a deposed holder should have let go, if nothing was in its way.
type Deadline struct {
	Signal    Signal
	Since     clock.Instant
	Allowed   time.Duration
	NotBefore clock.Instant // from when it is proven to be deposed
}

// Signal is how a holder can learn that it is deposed.
type Signal uint8

// The signals.
const (
	Silence   Signal = iota // it hears nothing for a session timeout
	Refusal                 // a server refuses its session as expired
	Lease                   // its lease is not renewed
	Service                 // it can ask the service
	Connected               // it is a leader with a connection to ZooKeeper; then even a fenced one must step down
)

// span is a time in which a holder cannot be expected to act. Its end may be clock.Never.
type span struct {
	held.Interval
	position uint64
	// halts says that the holder merely stood still, so that its timers have lost no more than that time.
	halts bool
	// brief says that one of its threads was late. That counts only with its length, whatever the signal.
	brief bool
}

// Earliest returns the deadline of a holder that nothing delays.
func (d Deadline) Earliest() clock.Instant {
	due, _ := d.after(nil)
	return due
}

// after returns the deadline that some spans leave, and the last one that delayed it. The allowed time starts again after a span,
// because the holder may have to ask again. To notice a silence it need not, so a halt then counts only with its length, and with
// some time to catch up.
func (d Deadline) after(spans []span) (due clock.Instant, last span) {
	sorting.Func(spans, func(a, b span) int { return cmp.Compare(a.From, b.From) })
	since, covered := d.Since, d.Since
	for _, s := range spans {
		if s.To <= since || s.From >= since.Add(d.Allowed) {
			continue
		}
		if s.To == clock.Never {
			return clock.Never, s
		}
		switch lost := max(0, s.To.Sub(max(s.From, covered))); {
		case s.brief:
			since = since.Add(lost)
		case s.halts && d.Signal == Silence:
			since = min(s.To, since.Add(lost+min(lost, held.Reaction)))
		default:
			since = s.To
		}
		covered, last = max(covered, s.To), s
	}
	return max(since.Add(d.Allowed), d.NotBefore), last
}

// Due returns when the holder of an Overstay has had its time in spite of all delays. It returns false if it is exempt.
func Due(x *held.Index, c Case) (due clock.Instant, binding bool) {
	spans, inLibrary := obstacles(x, &c), mayBeInLibrary(x, &c)
	if inLibrary && !x.BroadWaits {
		spans = libraryWaits(x, &c)
	}
	due, _ = c.Deadline.after(spans)
	return due, fenced(x, &c) == nil && !(inLibrary && x.BroadWaits)
}

// IsPlain reports whether an Overstay is late even if every delay counts in full, and no call can have been waiting.
func IsPlain(x *held.Index, c Case) bool {
	c.InFull = true
	return !mayBeInLibrary(x, &c) && delayedBy(hindrances)(x, &c) == nil
}

// delayedBy finds that a holder was in time if some spans do not count.
func delayedBy(spans func(*held.Index, *Case) []span) func(*held.Index, *Case) *Evidence {
	return func(x *held.Index, c *Case) *Evidence {
		if due, last := c.Deadline.after(spans(x, c)); due >= c.At {
			return evidence(last.position, "it was delayed from %s", last.From)
		}
		return nil
	}
}

// stops reports whether a fault kept the process of a holder from running or from measuring time. Isolation also delays the
// declarations of a lock.
func stops(f held.Fault, h *held.Hold) bool {
	return f.Hits(h.Client) && (f.Is("pause", "slowcpu") || f.On.Fault.AffectsClock() || f.Is("isolate") && !h.Election)
}

func stoppedBetween(x *held.Index, h *held.Hold, from, to clock.Instant) bool {
	return slices.ContainsFunc(x.Faults(), func(f held.Fault) bool { return stops(f, h) && f.Active().Touches(held.Between(from, to)) })
}

func stoppages(x *held.Index, c *Case) (all []span) {
	for _, f := range x.Faults() {
		if !stops(f, c.Hold) || f.Is("isolate") && !c.InFull && c.Deadline.Signal == Silence && !delayedAStep(x, f, c.Hold) {
			continue
		}
		all = append(all, span{Interval: f.Active(), position: f.On.Seq, halts: !c.InFull && !f.On.Fault.AffectsClock()})
	}
	for _, f := range x.Delays() {
		if f.Guest.Delay.Process == c.Hold.Client {
			all = append(all, span{Interval: held.DelayOf(f), position: f.Seq, brief: true})
		}
	}
	return all
}

// delayedAStep reports whether an isolation can have delayed a declaration of a holder. It delays only those that are made
// before the client notices the disconnect, and at most until it ends.
func delayedAStep(x *held.Index, f held.Fault, h *held.Hold) bool {
	undelayed := h.Release != nil && h.Release.Detail != nil && h.Release.Detail.Undelayed
	endsHold := func(o held.Fault) bool {
		return o.Is("isolate") && o.Hits(h.Client) && o.On.At <= min(h.EndAt, x.StoppedAt()) && min(h.EndAt, x.StoppedAt()) <= o.End()
	}
	if !undelayed && slices.ContainsFunc(x.Faults(), endsHold) {
		return true
	}
	isStep := func(op history.Op) bool {
		ofLock := op.Kind == history.Acquire || op.Kind == history.Release
		return ofLock && op.Client == h.Client && (op.CallAt == f.End() || op.ReturnAt == f.End())
	}
	begins := func(o history.Fact) bool {
		return o.Kind == history.AcquireBegan && o.Client == h.Client && o.At == f.End()
	}
	return !undelayed && (slices.ContainsFunc(x.Ops, isStep) || slices.ContainsFunc(x.Facts, begins))
}

func spanOf(op *history.Op) span {
	if op.Return == 0 {
		return span{Interval: held.Between(op.CallAt, clock.Never), position: op.Call}
	}
	return span{Interval: held.Between(op.CallAt, op.ReturnAt), position: op.Call}
}

// hindrances adds the holder's slow calls to the resource to its stoppages.
func hindrances(x *held.Index, c *Case) []span {
	all := stoppages(x, c)
	for _, op := range x.Accesses(c.Hold) {
		if s := spanOf(op); s.To.Sub(s.From) > held.Prompt {
			all = append(all, s)
		}
	}
	return all
}

// obstacles adds to the hindrances what may have kept the service's messages from a holder that depends on them.
func obstacles(x *held.Index, c *Case) []span {
	all, h := hindrances(x, c), c.Hold
	switch signal := c.Deadline.Signal; {
	case signal == Connected:
		all = append(all, disconnections(x, h.Client)...)
	case signal == Service, signal == Lease && callsService(x, h):
	default:
		return all
	}
	for _, f := range x.Faults() {
		if c.InFull || touches(x, f, h.Client, h.Name) {
			all = append(all, span{Interval: f.Noticeable(), position: f.On.Seq})
		}
	}
	for _, op := range x.Requests(h.Client, h.From, h.Until) {
		if held.IsHandshake(op) {
			all = append(all, spanOf(op))
		}
	}
	return all
}

// disconnections returns the times from the last message on a client's connections to its next connection.
func disconnections(x *held.Index, client int) (all []span) {
	gap := span{Interval: held.Between(0, clock.Never)}
	for _, op := range x.Requests(client, 0, held.Endless) {
		if !held.IsHandshake(op) || op.Detail == nil {
			continue
		}
		if gap.From < op.ReturnAt {
			all = append(all, span{Interval: held.Between(gap.From, op.ReturnAt), position: op.Call})
		}
		gap.From, gap.position = max(gap.From, op.Detail.HeardAt), op.Call
	}
	return append(all, gap)
}

// fenced: the holder declared a token, or passed one to the resource. That does not explain how a second leader got in.
func fenced(x *held.Index, c *Case) *Evidence {
	passes := func(op *history.Op) bool { return op.Fenced && op.Token != 0 }
	switch h := c.Hold; {
	case h.Token == 0 && !slices.ContainsFunc(x.Accesses(h), passes), c.Deadline.Signal == Connected:
		return nil
	case c.Kind == LeaderOverlap:
		return mayBeDeposed(x, c)
	}
	return evidence(c.Hold.Evidence, "it has a fencing token")
}

package drill

import (
	"cmp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/workloads"
)

// Mix draws the operations of all clients for one recipe, swarm-style: each plan has its own subset of the verbs, its own
// pace, and its own share of deadlines, cancellations and long holds.
type Mix struct {
	// Base draws the usual operations of one client. Those that it puts after the end of its time are kept as they are.
	Base func(key rng.Key, client, count int, over time.Duration) []workloads.Op
	// Variants are verbs that may replace those of Base.
	Variants []Variant
	// Intruder lets a third party delete ephemeral nodes in some plans.
	Intruder bool
	// Probe adds a last operation for each client, long after the faults. It shows what they have left in its way.
	Probe bool
	// Dirs are prefixes for the paths of some plans. With "/", the recipe's directory is the root.
	Dirs []client.Path
}

// Variant is a verb that can take the place of another, with the same arguments.
type Variant struct {
	Of, Verb string
	Waits    bool // it may never return without a time limit
}

// Cast is who takes part in a plan, and for how long.
type Cast struct {
	Users    int // clients 1 to Users use the recipe
	Intruder int // the client that is the third party
	Over     time.Duration
	Session  time.Duration
}

// longestHold keeps a hold below the time after which a program counts as stuck.
const longestHold = 6 * time.Second

// pace is what one plan has drawn for all its operations. Shares are in sixteenths.
type pace struct {
	Cast
	variants                     []Variant
	hold                         time.Duration // the longest of the usual ones
	aligned                      bool          // clients act at the same moments
	long, hurried, cancel, brief uint64        // shares of long holds, short limits, cancellations and limits on releases
	failing, again               uint64        // shares of operations with injections, and with Again
	quitting                     uint64        // share of operations that give up at a request
	kinds                        []workloads.InjectionKind
}

// Draw returns the operations of a plan, by client.
func (m Mix) Draw(key rng.Key, c Cast) (all []workloads.Op) {
	p := pace{
		Cast: c, hold: rng.Pick(key.Of("hold"), 20*time.Millisecond, 150*time.Millisecond, 600*time.Millisecond), aligned: key.Of("aligned").Chance(1, 2),
		long: rng.Pick[uint64](key.Of("long"), 0, 1, 3), hurried: rng.Pick[uint64](key.Of("hurried"), 0, 2, 6),
		cancel: rng.Pick[uint64](key.Of("cancel"), 0, 8), brief: rng.Pick[uint64](key.Of("brief"), 0, 0, 5),
	}
	p.failing, p.again = rng.Pick[uint64](key.Of("failing"), 0, 0, 4, 10, 16), rng.Pick[uint64](key.Of("again"), 0, 8)
	p.quitting = rng.Pick[uint64](key.Of("quitting"), 0, 4, 8, 12)
	for _, kind := range workloads.InjectionKinds() {
		p.kinds = append(p.kinds, slices.Repeat([]workloads.InjectionKind{kind}, rng.Pick(key.Of("kind").Of(string(kind)), 0, 1, 3))...)
	}
	p.kinds = append(p.kinds, workloads.Refuse, workloads.Refuse) // only a refusal shows that an error is dropped
	for _, v := range m.Variants {
		if key.Of("variant").Of(v.Verb).Chance(2, 3) {
			p.variants = append(p.variants, v)
		}
	}
	count := rng.Pick(key.Of("count"), 6, 12, 24)
	for client := 1; client <= c.Users; client++ {
		key := key.Of("client").Int(uint64(client))
		ops := m.Base(key, client, count, c.Over)
		if m.Probe {
			last := ops[0]
			last.At, last.For, last.Within = clock.Span(c.Over+2*afterAll), clock.Span(time.Millisecond), clock.Span(4*time.Second)
			ops = append(ops, last)
		}
		for i := range min(count, len(ops)) {
			p.vary(key.Of("vary").Int(uint64(i)), &ops[i], i, count)
		}
		all = append(all, ops...)
	}
	if len(m.Dirs) > 0 && key.Of("moved").Chance(1, 3) {
		move(all, rng.Pick(key.Of("dir"), m.Dirs...))
	}
	if m.Intruder && key.Of("intruder").Chance(1, 3) {
		all = append(all, drawIntrusions(key.Of("intrusions"), c, all)...)
	}
	return all
}

func (p pace) vary(key rng.Key, op *workloads.Op, i, count int) {
	if p.aligned {
		op.At = atOnce(key, i, count, p.Over)
	}
	waits := op.Within > 0
	if fit := slices.DeleteFunc(slices.Clone(p.variants), func(v Variant) bool { return v.Of != op.Do }); len(fit) > 0 && key.Of("variant").Chance(1, 2) {
		v := rng.Pick(key.Of("which"), fit...)
		op.Do, waits = v.Verb, waits || v.Waits
	}
	if op.For > 0 {
		op.For = workloads.AnyOrder(key.Of("for"), time.Millisecond, p.hold)
		if key.Of("long").Chance(p.long, 16) {
			op.For = millis(key.Of("longer"), p.Session.Milliseconds()/2, min(3*p.Session, longestHold).Milliseconds())
		}
	}
	switch {
	case key.Of("hurried").Chance(p.hurried, 16): // the context ends between the recipe's own requests
		op.Within = workloads.AnyOrder(key.Of("within"), 2*time.Millisecond, 80*time.Millisecond)
	case waits:
		op.Within = millis(key.Of("within"), 100, 4500)
	}
	op.Cancel = key.Of("cancel").Chance(p.cancel, 16)
	if key.Of("brief").Chance(p.brief, 16) {
		op.Finish = workloads.AnyOrder(key.Of("finish"), time.Millisecond, 30*time.Millisecond)
	}
	op.Again = key.Of("again").Chance(p.again, 16)
	if key.Of("failing").Chance(p.failing, 16) {
		op.Inject = p.drawInjections(key.Of("inject"))
	}
	if key.Of("quitting").Chance(p.quitting, 16) {
		drawGivingUp(key.Of("give up"), op)
	}
}

// drawInjections draws up to three failures close together, so that the later ones meet the handling of the first.
func (p pace) drawInjections(key rng.Key) (all []workloads.Injection) {
	nth := key.Of("first").Below(rng.Pick[uint64](key.Of("range"), 3, 6, 12, 24))
	for i := range 1 + key.Of("count").Below(3) {
		k := key.Int(i)
		x := workloads.Injection{Nth: int(nth) + 1, Kind: rng.Pick(k.Of("kind"), p.kinds...)}
		if x.Kind.Lasts() {
			x.For = workloads.AnyOrder(k.Of("for"), 10*time.Millisecond, workloads.LongestInjection)
		}
		all, nth = append(all, x), nth+1+k.Of("gap").Below(4)
	}
	return all
}

// move puts the paths of operations below a directory, or replaces them by the root.
func move(ops []workloads.Op, dir client.Path) {
	for i := range ops {
		if dir == "/" {
			ops[i].Path = dir
		} else {
			ops[i].Path = dir + ops[i].Path
		}
	}
}

// drawIntrusions draws deletions, each shortly after an operation of a user begins.
func drawIntrusions(key rng.Key, c Cast, of []workloads.Op) (ops []workloads.Op) {
	for i := range 1 + key.Of("count").Below(8) {
		k := key.Int(i)
		if near := rng.Pick(k.Of("near"), of...); time.Duration(near.At) < c.Over {
			at := near.At + workloads.AnyOrder(k.Of("after"), time.Millisecond, time.Second)
			ops = append(ops, workloads.Op{Client: c.Intruder, At: at, Do: Intrude, Path: of[0].Path, Value: rng.Pick(k.Of("which"), intrusions...)})
		}
	}
	sorting.Stable(ops, func(a, b workloads.Op) int { return cmp.Compare(a.At, b.At) })
	return ops
}

package delays

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// World is what a Host needs of sim.World.
type World interface {
	Ledger() fault.Ledger
	ArmedAt() clock.Instant
	SessionTimeouts(clients ...int) []time.Duration
}

// Host has the delays of one guest, through all its incarnations.
type Host struct {
	World   World
	Log     *history.Log
	Key     rng.Key
	Process int   // as in history.Op.Client
	Faults  []int // the indexes of its slow threads in the plan
	// Held says that the start-up is under way, which the run shares with others.
	Held bool
	// Explains says that the run is for a report, which wants to know what other threads did during a delay.
	Explains bool
	// Narrow is engine.Rules.NarrowDelays.
	Narrow bool
	// Packages are those that the test has named as its own.
	Packages []string
	// Reached has the own points that threads have visited.
	Reached recorded.Points

	points map[Point]*visits
	recent []period // the delays of the last second
}

type visits struct {
	count  int
	coming []Delay
	// gathering is the latest delay that gathers, and until is its end.
	gathering Delay
	until     clock.Instant
}

type period struct {
	until    clock.Instant
	length   time.Duration
	weight   Weight
	position uint64 // of its fact, once it has one
}

// Delay is one that a fault has for a visit. The zero value is none.
type Delay struct {
	For time.Duration

	entry  *fault.Entry
	index  int
	point  Point
	visit  int
	yields bool // see givesWay
	// gathers says that each thread which comes to the point meanwhile waits there too. In a pool of equal threads, the next
	// would otherwise do what the late one has left undone.
	gathers bool
}

// Names reports whether a fault is a slow thread of a process.
func Names(c fault.Clause, process int) bool {
	return c.Kind == fault.SlowThread && (c.Who == fault.Client(process) || process < 0 && c.Who == fault.Server(-process))
}

// Counts reports whether visits count by now. The receiver may be nil.
func (h *Host) Counts(now clock.Instant) bool {
	if h == nil || h.Held {
		return false
	}
	ledger := h.World.Ledger()
	return len(ledger) > 0 && slices.ContainsFunc(h.Faults, func(i int) bool { return h.isDue(ledger[i], now) })
}

func (h *Host) isDue(e *fault.Entry, now clock.Instant) bool {
	return now >= h.World.ArmedAt().Add(time.Duration(e.Clause.At))
}

// grain keeps the lengths of gathered delays readable.
const grain = 500 * time.Microsecond

// Reach counts a visit. The caller must pass a delay to Begin at this instant. Unless more is set, it need not report the point again.
func (h *Host) Reach(p Point, now clock.Instant) (d Delay, more bool) {
	v := h.visitsOf(p)
	v.count++
	for _, next := range v.coming {
		more = more || next.visit > v.count
		if next.visit == v.count && d.For == 0 && h.isDue(next.entry, now) && !h.givesWay(next, now) && h.affords(next.For, now) {
			d = next
		}
	}
	rest := (v.until.Sub(now) + grain - 1).Truncate(grain)
	if d.gathers {
		v.gathering, v.until = d, now.Add(d.For)
	} else if d.For == 0 && now < v.until && v.count <= MaxVisits && h.affords(rest, now) {
		d = v.gathering
		d.For, d.visit = rest, v.count
	}
	if d.For > 0 {
		h.recent = append(h.recent, period{until: now.Add(d.For), length: d.For, weight: p.Weight})
	}
	if p.Own && (v.count == 1 || d.For > 0) {
		h.Reached = h.Reached.Add(recorded.Points{p.Name: d.For > 0})
	}
	return d, more || (h.Explains || now < v.until) && v.count < MaxVisits
}

// Matters reports whether the visits of a point can have any effect.
func (h *Host) Matters(p Point) bool { return h.Explains || p.Own || len(h.visitsOf(p).coming) > 0 }

func (h *Host) visitsOf(p Point) *visits {
	p.Own = false // it has no part in the count of visits
	if v := h.points[p]; v != nil {
		return v
	}
	if h.points == nil {
		h.points = map[Point]*visits{}
	}
	v := &visits{}
	for _, i := range h.Faults {
		v.coming = append(v.coming, draw(h.Key, h.World.Ledger()[i], i, p, h.Narrow)...)
	}
	h.points[p] = v
	return v
}

// givesWay drops most drawn delays during another that weighs no less. The thread that would overtake passes many points, and
// would else nearly always be late too.
func (h *Host) givesWay(d Delay, now clock.Instant) bool {
	return d.yields && slices.ContainsFunc(h.recent, func(p period) bool { return now < p.until && p.weight >= d.point.Weight })
}

// A client of ZooKeeper has a third of its session to spare, both for a ping and for telling its program of a disconnect. So the
// delays of any one window take at most a quarter of the session, and half of the window.
const window, usualShortestSession = time.Second, time.Second

func (h *Host) affords(length time.Duration, now clock.Instant) bool {
	h.recent = slices.DeleteFunc(h.recent, func(p period) bool { return now.Sub(p.until) >= window })
	length = h.covered(append(h.recent, period{until: now.Add(length), length: length}))
	if length > window/2 {
		return false
	}
	if granted := h.World.SessionTimeouts(h.Process); len(granted) > 0 {
		return length <= slices.Min(granted)/4
	}
	return length <= usualShortestSession/4
}

// covered returns the time that some delays take, which are in the order of their beginnings. Where they overlap it counts
// once, because no chain of threads can lose more than that.
func (h *Host) covered(periods []period) (sum time.Duration) {
	var end clock.Instant
	for _, p := range periods {
		if h.Narrow {
			sum += p.length
		} else if p.until > end {
			sum, end = sum+min(p.length, p.until.Sub(end)), p.until
		}
	}
	return sum
}

// Begin records a delay.
func (h *Host) Begin(d Delay, t recorded.Thread, now clock.Instant) {
	d.entry.Fired = 1
	d.entry.Mattered++
	delay := &recorded.Delay{Process: h.Process, Fault: d.index, Point: d.point.Name, Visit: d.visit, For: d.For, Thread: t}
	h.Log.Fact(history.Fact{At: now, Kind: factkind.ThreadDelayed, Guest: &history.Guest{Delay: delay}})
	if i := slices.IndexFunc(h.recent, func(p period) bool { return p.position == 0 && p.until == now.Add(d.For) }); i >= 0 {
		h.recent[i].position = h.Log.Facts[len(h.Log.Facts)-1].Seq
	}
}

// maxOvertakings bounds the history of a plan that was not shrunk.
const maxOvertakings = 4000

// Passes takes a thread that is not delayed at a point. Describe is called only if a report needs it.
func (h *Host) Passes(p Point, now clock.Instant, describe func() recorded.Thread) {
	a := h.Log.Annotations
	if !h.Explains || a == nil {
		return
	}
	for _, delay := range h.recent {
		if now < delay.until && delay.position != 0 && len(a.Overtakings) < maxOvertakings {
			a.Overtakings = append(a.Overtakings, recorded.Overtaking{Delay: delay.position, Thread: describe(), Weight: int(p.Weight)})
		}
	}
}

package workload

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/internal/lib/rng"
)

// Choice is an operation as a plan has it. Do is the name of its first call, except that cas begins with a read.
type Choice struct{ Do, Key string }

// First returns the first call of the operation.
func (c Choice) First() Call {
	if c.Do == CompareAndSet {
		return Call{Name: Read, Key: c.Key}
	}
	return Call{Name: c.Do, Key: c.Key}
}

// Mix is how the operations of one run differ from those that Workload.Draw gives. Each mix shows bugs that others hide.
//
// Above all, a register forgets: a write repairs whatever was wrong with its key. A compare-and-set does not. It reads first, and
// a replica that has a wrong value refuses it, and so keeps that value until it is asked.
type Mix struct {
	w          Workload
	writesOnly bool // nothing is dequeued until the faults are over, so no failed dequeue can excuse a loss
	readsSet   bool // a set is read during the faults too
	oneKey     bool // all clients use one key, so that another write comes between a call and its retry
	readsFirst bool // each write follows a read of its key
	// writesUntil has the keys that get no plain write after some time. They get compare-and-sets then, or are only read.
	writesUntil map[string]time.Duration
	// bursts, if there are any, are when clients write. After the first they mostly read, so that no later write hides what a
	// fault did, and no replica falls so far behind that a snapshot repairs it.
	bursts []period
}

type period struct{ from, until time.Duration }

// oneWriteIn thins out the writes between two bursts. Those that remain all go to the first key.
const oneWriteIn = 12

// DrawMix draws the mix of a run. Turns are the times at which its faults begin, or other times to choose from.
func (r Run) DrawMix(run rng.Key, turns []time.Duration) Mix {
	m := Mix{w: r.Workload, writesOnly: run.Of("writes only").Chance(1, 2), writesUntil: map[string]time.Duration{}}
	if r.Rules.UniformOperations {
		return m
	}
	m.readsSet = r.Kind == Set && run.Of("reads").Chance(1, 2)
	switch {
	case r.Kind != Register:
	case run.Of("bursts").Chance(1, 3):
		m.bursts = drawBursts(run.Of("bursts"), turns, r.Times.Pause)
	default:
		m.drawKeys(run.Of("keys"), turns, r.Times.Timeout)
	}
	return m
}

// drawBursts gives each client about two operations at most turns. The first burst is the time before all turns.
func drawBursts(key rng.Key, turns []time.Duration, pause time.Duration) []period {
	bursts := []period{{0, slices.Min(turns)}}
	for _, at := range turns {
		if key.Int(uint64(at)).Chance(3, 4) {
			bursts = append(bursts, period{at, at + pause*3/2})
		}
	}
	return bursts
}

func (m Mix) betweenBursts(at time.Duration) bool {
	return m.bursts != nil && !slices.ContainsFunc(m.bursts, func(b period) bool { return b.from <= at && at < b.until })
}

func (m *Mix) drawKeys(key rng.Key, turns []time.Duration, timeout time.Duration) {
	// The last writes are those that a fault meets, or those that clients retry because of it.
	stopAtTurn := func(keys ...string) {
		for _, name := range keys {
			k := key.Of(name)
			m.writesUntil[name] = turns[k.Below(uint64(len(turns)))] + time.Duration(k.Of("half").Below(2)*k.Of("after").Below(uint64(timeout)))
		}
	}
	switch style := key.Below(8); {
	case style < 2:
	case style == 2:
		m.oneKey = true
	case !m.w.CompareAndSet:
		m.readsFirst = true
		if style > 4 {
			stopAtTurn(Keys()[1:]...)
		}
	case style < 6:
		for _, name := range Keys() {
			m.writesUntil[name] = 0
		}
	default:
		m.oneKey = style == 6
		stopAtTurn(Keys()...)
	}
}

// ReadsBeforeFaults reports whether a collection should be read just before each fault, which may then undo what was read.
func (m Mix) ReadsBeforeFaults() bool { return m.readsSet || m.w.Kind == Log }

// Apply returns the operations that take the place of one that was drawn for some time of the run.
func (m Mix) Apply(c Choice, at time.Duration, r Random) []Choice {
	keys := Keys()
	if m.oneKey {
		c.Key = keys[len(keys)-1] // the first is written by the calls before and after the faults
	}
	until, ends := m.writesUntil[c.Key]
	switch stopped := c.Do == Write && ends && at >= until; {
	case c.Do != Read && m.betweenBursts(at) && r.IntN(oneWriteIn) == 0:
		c.Key = keys[0]
	case m.betweenBursts(at):
		c.Do = Read
	case c.Do == Dequeue && m.writesOnly:
		c.Do = Enqueue
	case c.Do == Add && m.readsSet && r.IntN(writesPerRead) == 0:
		c.Do = Read
	case stopped && m.w.CompareAndSet:
		c.Do = CompareAndSet
	case stopped:
		c.Key = keys[0]
	}
	if c.Do == Write && m.readsFirst {
		return []Choice{{Read, c.Key}, c}
	}
	return []Choice{c}
}

// EvenTurns returns turns for a run whose faults are not known.
func EvenTurns(duration time.Duration) (turns []time.Duration) {
	const steps = 16
	for i := range time.Duration(steps) {
		turns = append(turns, duration*(i+1)/(steps+1))
	}
	return turns
}

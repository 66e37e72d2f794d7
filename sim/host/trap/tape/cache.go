package tape

import (
	"cmp"
	"iter"
	"slices"
	"time"
)

// What a Cache may hold. One of the two start-ups of a scenario is for a plan that starts differently from the usual one,
// such as a candidate of the shrinker with fewer clients, or the first of another root.
const (
	maxStartups    = 8
	maxPerScenario = 2
	maxCheckpoints = 6
	maxMemory      = 2 << 30
)

// Key says which runs may have the same start-up. Only the tape shows whether they do.
type Key struct {
	Scenario string
	Root     uint64
}

// Use says what snapshots have done for a run. The zero value is for a run that has none to do with.
type Use struct {
	Restored   bool   `json:"restored,omitempty"`   // it has skipped its start-up
	Checkpoint bool   `json:"checkpoint,omitempty"` // and more than that
	Why        string `json:"why,omitempty"`        // it has not

	Boots     int    `json:"boots,omitempty"`       // so many of its restarts have skipped their boot
	WhyNoBoot string `json:"why_no_boot,omitempty"` // one has neither used a snapshot of its boot nor made one
}

// NoneYet is the Use.Why of the run that makes a snapshot.
const NoneYet = "the worker had no snapshot of that start-up yet"

// Cache is the snapshots of a process, which runs one world at a time. The zero value is empty.
type Cache struct {
	// Memory bounds the bytes of all snapshots together. With 0 that is 2 GiB.
	Memory int64

	snapshots []*snapshot // the last is dropped first
	broken    Key         // its processes could not be frozen or copied, which cost a second start-up
	brokenBy  string
	unfit     Key // a checkpoint of it could not be made or restored
	noBoots   Key // a restart has cost it a run
	noBootsBy string
	use       Use
}

// lineage is the place of a snapshot among the others. One without a parent is of a start-up. Any other is a checkpoint, whose
// templates are copies of its parent's. They are in the same process groups and use the same memory files, so it cannot outlive that.
type lineage struct {
	key     Key
	parent  *snapshot
	at      time.Duration // of a checkpoint, in the time of the plan
	memory  int64
	spoiled bool // it must not be restored again
}

// ancestry returns the snapshot and those that it needs, the start-up last.
func (x *snapshot) ancestry() (all []*snapshot) {
	for ; x != nil; x = x.parent {
		all = append(all, x)
	}
	return all
}

// Sessions yields the ways to start a run, the cheapest first: from each snapshot of the key, then making one, and then nil,
// which is without any. Checkpoints are among them up to the time shared, until which the run is expected to be like earlier ones.
// The caller goes on to the next if a session has Failed, and closes its groups in any case.
func (c *Cache) Sessions(key Key, shared time.Duration) iter.Seq[*Session] {
	return func(yield func(*Session) bool) {
		// A run that fails for a restart is repeated from the first session on, without snapshots of boots.
		repeat := false
		c.sessions(key, shared)(func(s *Session) bool {
			more := yield(s)
			if why, ok := s.bootFailure(); ok && more {
				c.noBoots, c.noBootsBy, repeat = key, why, true
			}
			return more && !repeat
		})
		if repeat {
			c.sessions(key, shared)(yield)
		}
	}
}

func (c *Cache) sessions(key Key, shared time.Duration) iter.Seq[*Session] {
	return func(yield func(*Session) bool) {
		why := NoneYet
		for _, x := range c.fitting(key, shared) {
			if !slices.Contains(c.snapshots, x) {
				continue
			}
			s := c.play(x, shared)
			more := yield(s)
			x.spoiled = x.spoiled || more && x.parent != nil // it is of a plan that the caller has left behind
			if c.dropSpoiled(); !more {
				return
			}
			why = s.why
		}
		if c.use = (Use{Why: why}); c.broken != key {
			s := c.record(key, shared)
			more := yield(s)
			if c.dropSpoiled(); !more {
				return
			}
			c.broken, c.brokenBy = key, s.why
		}
		c.use = Use{Why: c.brokenBy}
		yield(nil)
	}
}

// fitting returns the snapshots that a run may begin from, the latest first.
func (c *Cache) fitting(key Key, shared time.Duration) []*snapshot {
	all := slices.DeleteFunc(slices.Clone(c.snapshots), func(x *snapshot) bool { return x.key != key || x.at > shared })
	slices.SortStableFunc(all, func(a, b *snapshot) int { return cmp.Compare(b.at, a.at) })
	return all
}

// TakeUse returns the use of the latest run, once.
func (c *Cache) TakeUse() (u Use) {
	u, c.use = c.use, Use{}
	return u
}

// Startups returns the keys that have a snapshot.
func (c *Cache) Startups() (keys []Key) {
	for _, x := range c.snapshots {
		if !slices.Contains(keys, x.key) {
			keys = append(keys, x.key)
		}
	}
	return keys
}

func (c *Cache) maxMemory() int64 { return cmp.Or(c.Memory, maxMemory) }

// mayExtend reports whether a snapshot may get a checkpoint.
func (c *Cache) mayExtend(x *snapshot) bool {
	return c.unfit != x.key && len(x.ancestry()) <= maxCheckpoints
}

func memoryOf(all []*snapshot) (bytes int64) {
	for _, x := range all {
		bytes += x.memory
	}
	return bytes
}

// add keeps a new snapshot and its ancestors, and drops those for which there is no room then.
func (c *Cache) add(x *snapshot) {
	needed := x.ancestry()
	memory, checkpoints, startups, alike := memoryOf(needed), len(needed)-1, 1, 1
	for _, old := range slices.Clone(c.snapshots) {
		if slices.Contains(needed, old) || !slices.Contains(c.snapshots, old) {
			continue
		}
		isCheckpoint, same := old.parent != nil, old.key.Scenario == x.key.Scenario
		switch {
		case memory+old.memory > c.maxMemory(), isCheckpoint && checkpoints >= maxCheckpoints,
			!isCheckpoint && (startups >= maxStartups || same && alike >= maxPerScenario):
			c.drop(old)
			continue
		case isCheckpoint:
			checkpoints++
		case same:
			startups, alike = startups+1, alike+1
		default:
			startups++
		}
		memory += old.memory
	}
	place := 0
	if x.parent == nil && slices.ContainsFunc(c.snapshots, func(o *snapshot) bool { return o.key == x.key }) { // it is not the usual start-up of its root
		place = len(c.snapshots)
	}
	c.snapshots = slices.Insert(c.snapshots, place, x)
}

// restored notes that a run has begun from a snapshot.
func (c *Cache) restored(x *snapshot) {
	c.use = Use{Restored: true, Checkpoint: x.parent != nil}
	used := x.ancestry()
	c.snapshots = slices.Concat(used, slices.DeleteFunc(c.snapshots, func(o *snapshot) bool { return slices.Contains(used, o) }))
}

func (c *Cache) dropSpoiled() {
	for i := c.firstSpoiled(); i >= 0; i = c.firstSpoiled() {
		c.drop(c.snapshots[i])
	}
}

func (c *Cache) firstSpoiled() int {
	return slices.IndexFunc(c.snapshots, func(x *snapshot) bool { return x.spoiled })
}

// drop closes a snapshot, after its checkpoints.
func (c *Cache) drop(x *snapshot) {
	c.dropCheckpoints(x)
	x.close()
	c.snapshots = slices.DeleteFunc(c.snapshots, func(o *snapshot) bool { return o == x })
}

func (c *Cache) dropCheckpoints(x *snapshot) {
	for _, o := range slices.Clone(c.snapshots) {
		if o.parent == x {
			c.drop(o)
		}
	}
}

// Close kills all templates. If this process ends without it, the kernel does.
func (c *Cache) Close() {
	for len(c.snapshots) > 0 {
		c.drop(c.snapshots[0])
	}
}

package hunt

// seedGaps finds the seeds of a hunt that lack a result. Those that have one come in ascending order.
type seedGaps struct {
	next, last, step uint64 // next is the first seed after all that are complete
	each             int    // how many results a seed has
	current          uint64
	results          int // of the current seed
	ranges           []Range
}

func newSeedGaps(c Config) seedGaps {
	g := seedGaps{next: c.From + max(c.Shard.Index, 1) - 1, last: c.To, step: max(c.Shard.Of, 1), each: len(c.Scenarios)}
	if c.Only != nil {
		g.next, g.last = c.Only.Root, c.Only.Root
	}
	if c.Strategy != "" {
		g.each = 1
	}
	return g
}

func (g *seedGaps) add(seed uint64) {
	if seed != g.current {
		g.current, g.results = seed, 0
	}
	g.results++
	if g.results < g.each {
		return
	}
	if seed > g.next {
		g.ranges = append(g.ranges, Range{g.next, seed - g.step})
	}
	g.next = seed + g.step
}

// all includes the seeds after the last result, unless the hunt was for a time.
func (g *seedGaps) all(timed bool) []Range {
	if timed || g.next > g.last || g.next < g.current { // the last is an overflow
		return g.ranges
	}
	return append(g.ranges, Range{g.next, g.last})
}

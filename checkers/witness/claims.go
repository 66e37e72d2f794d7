package witness

import (
	"iter"
	"math"
	"slices"
)

// claim is a change that an answer shows and nobody was told of: a write of unknown outcome has made it. Which one is often open
// until later. So each claim has one, and takes another if somebody else needs that.
type claim struct {
	does effect
	on   *node
	by   *step // the answer
	data string
	read bool // data is known
	made *doubt
}

// cameTrue takes as many writes for done as are needed, if there are.
func (w *replay) cameTrue(s *step, n *node, x sight, need need) bool {
	if need.sum() > n.room(s) {
		return false
	}
	if w.mayHaveGone(n, s) {
		need[removing] = 0
	}
	var all []*claim
	for does, times := range need {
		c := claim{does: effect(does), on: n, by: s}
		if times > w.most(&c) {
			return false
		}
		for range times {
			each := c
			all = append(all, &each)
		}
	}
	if last := len(all) - 1; last >= 0 && all[last].does != removing && x.read {
		all[last].data, all[last].read = x.data, true
	}
	for i, c := range all {
		if !w.assign(c, map[*doubt]bool{}) {
			for _, c := range all[:i] {
				c.withdraw()
			}
			return false
		}
	}
	w.surface(n, x, need[making] > 0)
	n.told = s.zxid
	if i := slices.IndexFunc(all, func(c *claim) bool { return c.does == making }); i >= 0 {
		n.maker = all[i]
	}
	return true
}

// room is how many changes there can have been between the last answer that told all of a node and this one: each
// transaction has a zxid.
func (n *node) room(s *step) int {
	if n.told.Epoch() != s.zxid.Epoch() {
		return math.MaxInt
	}
	room := int(s.zxid - n.told)
	if s.verb.writes() {
		room--
	}
	return room + n.changesWithin()
}

// changesWithin is how many changes take no zxid of their own: a multi may change a node again.
func (n *node) changesWithin() (times int) {
	for i, d := range n.doubts {
		if i > 0 && d.by == n.doubts[i-1].by {
			times += d.times
		}
	}
	return times
}

// doubts are the writes among which that of a claim is.
func (c *claim) doubts() []*doubt {
	if c.does == making {
		return c.on.parent.births
	}
	return c.on.doubts
}

// most is how often something can have happened at all.
func (w *replay) most(c *claim) (times int) {
	for d := range w.explaining(c) {
		times += max(d.times-d.spent, 0)
	}
	return times
}

// explaining are all writes that can have made what a claim says.
func (w *replay) explaining(c *claim) iter.Seq[*doubt] {
	return func(yield func(*doubt) bool) {
		for _, d := range c.doubts() {
			if w.explains(d, c) && !yield(d) {
				return
			}
		}
	}
}

// explains reports whether a write can have made what a claim says.
func (w *replay) explains(d *doubt, c *claim) bool {
	return d.does == c.does && (d.does != making || d.fits(c.on.path)) && !(d.read && c.read && d.data != c.data) && w.possible(d, c.by)
}

// assign finds a write for a claim. If all that explain it are taken, whoever has one looks for another; each write is asked once.
func (w *replay) assign(c *claim, asked map[*doubt]bool) bool {
	for _, d := range c.doubts() {
		if len(d.claims) < d.times && w.explains(d, c) {
			d.claims, c.made = append(d.claims, c), d
			return true
		}
	}
	for _, d := range c.doubts() {
		if asked[d] || !w.explains(d, c) {
			continue
		}
		asked[d] = true
		for i, other := range d.claims {
			if w.assign(other, asked) {
				d.claims[i], c.made = c, d
				return true
			}
		}
	}
	return false
}

func (c *claim) withdraw() {
	c.made.claims = slices.DeleteFunc(c.made.claims, func(x *claim) bool { return x == c })
}

package witness

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// digits is how many a sequential node has at the end of its name.
const digits = 10

// numberOf returns the number at the end of a name.
func numberOf(name string) (number int64, ok bool) {
	if len(name) < digits {
		return 0, false
	}
	end := name[len(name)-digits:]
	number, err := strconv.ParseInt(end, 10, 64)
	return number, err == nil && end[0] != '-' && end[0] != '+'
}

// mayBe reports whether a node may have been asked for by a path: that is its own, or lacks the number. Behind
// the last number of an int32 come negative ones.
func mayBe(made, asked wire.Path) bool {
	rest, ok := strings.CutPrefix(string(made), string(asked))
	_, isNumber := numberOf(rest)
	return ok && (rest == "" || isNumber && len(strings.TrimPrefix(rest, "-")) == digits)
}

// numberGiven returns the number that a node got whose path was asked for without one.
func numberGiven(made, asked wire.Path) (number int64, ok bool) {
	given, ok := strings.CutPrefix(string(made), string(asked))
	if !ok || given == "" {
		return 0, false
	}
	number, err := strconv.ParseInt(given, 10, 32)
	return number, err == nil
}

// judgeNumber judges the number of a sequential node. Behind the last that an int32 has come negative ones, and
// nothing is promised.
func (w *replay) judgeNumber(s *step, n *node) {
	d, p := s.detail(), n.parent
	if d == nil || !d.Mode.Sequential() || p.number >= math.MaxInt32 {
		return
	}
	number, ok := numberGiven(n.path, d.AskedPath(n.path))
	switch {
	case !ok:
		return
	case number < 0:
		p.number = math.MaxInt32
		return
	}
	w.Threat(numbered, 1)
	if number <= p.number && !w.mayBeAnew(p, s) {
		w.Find(SequenceGrows, "used again", outcome.Bug, []uint64{p.numbered.seq(), s.seq()}, "%s with zxid %s, but earlier %s with zxid %s and the sequence number %d; expected a higher number", w.tell(s), s.zxid, w.tell(p.numbered), p.numbered.zxid, p.number)
		return
	}
	p.number, p.numbered = number, s
}

// mayBeAnew reports whether a node may have gone since it gave its last number, and been made again by a write of unknown
// outcome: then it counts its children anew. A child that it has got since then says nothing against that.
func (w *replay) mayBeAnew(n *node, s *step) bool {
	return w.mayHave(making, n, s) && !slices.ContainsFunc(n.children, func(child *node) bool {
		return child.changed != nil && child.changed.zxid <= n.numbered.zxid && w.stays(child, s)
	})
}

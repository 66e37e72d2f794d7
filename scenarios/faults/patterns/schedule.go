package patterns

import (
	"cmp"

	"github.com/zoobreak/zoobreak/internal/lib/rng"
)

// A hunt of a costly system may have only a dozen runs, and independent draws would often leave a pattern out. Fixed
// remainders of the seed would tie patterns to each other. So each pattern has an exact number of turns in each block of
// seeds, at places that are drawn anew for each pattern and block. Adding a row thus moves no turn of another.

// Share gives a pattern so many Turns in each block of Seeds consecutive seeds. The first block begins at seed 1.
// Any 2*(Seeds-Turns)+1 consecutive seeds have a turn.
type Share struct{ Turns, Seeds uint64 }

var always = Share{1, 1}

func oneIn(seeds uint64) Share { return Share{1, seeds} }

// at reports whether a position, from 0, has a turn, and how many earlier positions have one.
func (s Share) at(key rng.Key, position uint64) (earlier uint64, due bool) {
	block, taken := position/s.Seeds, uint64(0)
	for i := uint64(0); ; i++ { // selection sampling: each set of places is equally likely
		due = key.Int(block).Int(i).Chance(s.Turns-taken, s.Seeds-i)
		if i == position%s.Seeds {
			return block*s.Turns + taken, due
		}
		if due {
			taken++
		}
	}
}

// turn reports whether a seed has the pattern, and how many earlier seeds have it.
func (s *System) turn(p *Pattern, seed uint64) (earlier uint64, due bool) {
	if !p.appliesTo(s) {
		return 0, false
	}
	position, free := s.leftBy(p.Unless, seed)
	if !free {
		return 0, false
	}
	if p.first {
		return position / p.Share.Seeds, position%p.Share.Seeds == 0
	}
	return p.Share.at(s.scheduleKey(p), position)
}

// leftBy returns the position of a seed among those that have neither p nor a pattern to which p yields. p may be nil.
func (s *System) leftBy(p *Pattern, seed uint64) (position uint64, free bool) {
	if p == nil {
		return seed - 1, true
	}
	position, free = s.leftBy(p.Unless, seed)
	if !free || !p.appliesTo(s) {
		return position, free
	}
	earlier, due := p.Share.at(s.scheduleKey(p), position)
	return position - earlier, !due
}

func (s *System) scheduleKey(p *Pattern) rng.Key {
	return rng.New(0).Of(s.Name).Of(cmp.Or(p.turnsOf, p.Name))
}

// due schedules a case within the pattern that is drawing: it is true in a share of that pattern's turns.
func (d *Draft) due(purpose string, share Share) bool {
	_, due := share.at(d.scheduleKey(d.pattern).Of(purpose), d.Turn)
	return due
}

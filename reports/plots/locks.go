package plots

import (
	"slices"

	"gonum.org/v1/plot/vg"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
)

// maxLockLanes bounds the contested locks of one plot.
const maxLockLanes = 4

// lockLane is the row of a lock or an election that two processes held at once. The row of a process has one bar for all its locks.
type lockLane struct {
	row     int
	holders []holder // the two that overlap
}

type holder struct {
	name string
	held.Interval
}

// addLockLanes adds a row for each lock whose overlap is part of the evidence, or lasts through the violation.
func (c *chart) addLockLanes(log *history.Log, v violation) {
	last, broken := v.last, v.last.Number > 0
	if !broken {
		return
	}
	var names []string
	holds := held.Of(log).Holds()
	for _, h := range holds {
		isAbout := slices.Contains(v.evidence, h.Evidence) || h.At <= last.At && last.At <= h.EndAt
		if !isAbout || slices.Contains(names, h.Name) || len(names) == maxLockLanes {
			continue
		}
		if rival := rivalOf(h, holds, last.At); rival != nil {
			lane := lockLane{row: len(c.rows)}
			for _, x := range []*held.Hold{h, rival} {
				lane.holders = append(lane.holders, holder{shown(log.HostName(x.Client)), held.Between(x.At, x.EndAt).Until(c.end)})
			}
			names, c.rows, c.locks = append(names, h.Name), append(c.rows, shownUpTo(h.Name, 40)), append(c.locks, lane)
		}
	}
}

// rivalOf returns the last hold of another process that overlaps one by an instant, or nil.
func rivalOf(h *held.Hold, holds []*held.Hold, by clock.Instant) *held.Hold {
	return held.Last(holds, func(o *held.Hold) bool {
		return o.Name == h.Name && o.Client != h.Client && !(o.Shared && h.Shared) && o.From < h.Until && h.From < o.Until && max(o.At, h.At) <= by
	})
}

// drawLocks draws the two holders of each lane above each other, and names them.
func (l lanes) drawLocks() {
	const height vg.Length = 12
	style := textStyle(smallText)
	for _, lane := range l.locks {
		for i, h := range lane.holders {
			y := l.middle(lane.row) + height + 2 - (height+2)*vg.Length(i)
			left, right := l.axis.x(seconds(h.From)), l.axis.x(seconds(h.To))
			l.box(sky, left, right, y-height/2, y+height/2)
			need := style.Width(h.name) + gap
			if left+gap+need > l.axis.right() {
				left -= need + gap
			}
			l.text(style, left+gap, y, h.name)
		}
	}
}

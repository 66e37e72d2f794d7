package page

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/travel"
)

// withSteps adds a moment for each step that the history has no record of. The diagram would otherwise draw it at the
// record before it, which may be on any lane. It repeats that record's position, so positions stay sorted.
func withSteps(moments []travel.Moment, steps []reports.Step, log *history.Log) []travel.Moment {
	for _, s := range steps {
		if !s.Between {
			continue
		}
		m, i := travel.Moment{Step: s, Place: s.Actor, Host: s.Actor.NameIn(log)}, 0
		for ; i < len(moments) && (moments[i].At < s.At || moments[i].At == s.At && (moments[i].Between || moments[i].Pos <= s.Pos)); i++ {
			m.Pos = moments[i].Pos
		}
		moments = slices.Insert(moments, i, m)
	}
	return moments
}

func momentOf(moments []travel.Moment, s reports.Step) int {
	if s.Between {
		return slices.IndexFunc(moments, func(m travel.Moment) bool { return m.Between && same(m.Step, s) })
	}
	return travel.Find(moments, s.Pos)
}

// same reports whether two steps tell one event. They may differ in what depends on the list that they are in.
func same(a, b reports.Step) bool {
	a.Pos, a.Nth, a.Block, a.Chief = b.Pos, b.Nth, b.Block, b.Chief
	return a == b
}

// longStory returns the timeline that the page can unfold. Only the steps of the short one have a number.
func longStory(f reports.Finding, short []step) (long []step) {
	all := reports.LongStory(f)
	if len(all) <= len(short) {
		return nil
	}
	for _, s := range all {
		if i := slices.IndexFunc(short, func(t step) bool { return same(t.Step, s) }); i >= 0 {
			long = append(long, step{Step: s, Mark: short[i].Mark, Number: short[i].Number})
		} else {
			long = append(long, step{Step: s, Mark: s.Remark})
		}
	}
	return long
}

package page

import (
	"slices"

	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/travel"
)

// same reports whether two steps tell one event. They may differ in what depends on the list that they are in.
func same(a, b reports.Step) bool {
	a.Pos, a.Nth, a.Block, a.Chief = b.Pos, b.Nth, b.Block, b.Chief
	return a == b
}

// longStory returns the timeline that the page can unfold. Only the steps of the short one have a number.
func longStory(f reports.Finding, short []travel.Step) (long []travel.Step) {
	all := reports.LongStory(f)
	if len(all) <= len(short) {
		return nil
	}
	for _, s := range all {
		if i := slices.IndexFunc(short, func(t travel.Step) bool { return same(t.Step, s) }); i >= 0 {
			long = append(long, travel.Step{Step: s, Mark: short[i].Mark, Number: short[i].Number})
		} else {
			long = append(long, travel.Step{Step: s, Mark: s.Remark})
		}
	}
	return long
}

package lostreply

import (
	"cmp"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Target names a write as a plan does. It has no line, so it outlasts an edit.
type Target struct {
	Point string `json:"point"`
	Visit int    `json:"visit"`
}

// targets collects the writes of a run.
type targets struct {
	all     []rankedTarget
	byStack map[string]int // how many writes had the same calls, with those of the test
	bySite  map[string]int // how many different stacks have led to a call site
}

type rankedTarget struct {
	Target
	repeat int // earlier writes of its stack
	route  int // stacks of its call site so far
}

// maxRepeats bounds the targets of a loop.
const maxRepeats = 32

func (t *targets) add(target Target, site, stack string) {
	if t.byStack == nil {
		t.byStack, t.bySite = map[string]int{}, map[string]int{}
	}
	repeat := t.byStack[stack]
	if repeat == maxRepeats {
		return
	}
	if repeat == 0 {
		t.bySite[site]++
	}
	t.byStack[stack]++
	t.all = append(t.all, rankedTarget{target, repeat, t.bySite[site]})
}

// inOrder begins with one write of each call site. The same sites follow as other lines of the test reach them, and then the repeats.
func (t *targets) inOrder() (all []Target) {
	sorting.Stable(t.all, func(a, b rankedTarget) int { return cmp.Or(a.repeat-b.repeat, a.route-b.route) })
	for _, r := range t.all {
		all = append(all, r.Target)
	}
	return all
}

package defects

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
)

func TestALatchThatHasItsSecondNodeBeforeItLeadsGetsItsName(t *testing.T) {
	log, f := recordedRun(t, "curator-latch-reset")
	const afterTheCreate = 211
	grant := slices.IndexFunc(log.Facts, func(x history.Fact) bool { return x.Seq == f.Evidence[0] })
	log.Facts[grant].Seq = afterTheCreate
	slices.SortFunc(log.Facts, func(a, b history.Fact) int { return cmp.Compare(a.Seq, b.Seq) })
	f.Evidence = []uint64{afterTheCreate, slices.Max(f.Evidence)}
	require.Equal(t, "curator/latch-reset", nameIn(log, f))
}

func TestALatchThatTheProgramClosesOrNeverChecksIsTheUsersBug(t *testing.T) {
	log, f := recordedRun(t, "curator-latch-reset-late-reply")
	for _, stack := range log.Annotations.Stacks {
		for i := range stack {
			stack[i].Function = strings.Replace(stack[i].Function, "LeaderLatch.reset", "LeaderLatch.close", 1)
		}
	}
	require.Empty(t, nameIn(log, f))

	log, f = recordedRun(t, "curator-latch-reset-late-reply")
	log.Ops = slices.DeleteFunc(log.Ops, func(op history.Op) bool { return held.IsRead(&op) || held.IsListing(&op) })
	require.Empty(t, nameIn(log, f))
}

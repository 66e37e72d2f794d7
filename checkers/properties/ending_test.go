package properties

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// register creates an ephemeral node.
func (r *run) register(at int, path string) *run {
	first := len(r.log.Facts)
	r.commit(at, path+"=")
	for i := first; i < len(r.log.Facts); i++ {
		r.log.Facts[i].Session = 7
	}
	return r
}

func (r *run) heal() *run          { return r.fact(10, history.Healed) }
func (r *run) returns(at int) *run { return r.fact(at, history.Returned) }

// checkAfterEnd judges that there is one node below /m, which is not marked as stopped, in a wait that begins at 200 s.
func (r *run) checkAfterEnd() (found bool, tally recorded.Property) {
	oneMaster := func(t *Tree) error {
		if all := t.Children("/m"); len(all) != 1 || all[0].Data() == "stopped" {
			return fmt.Errorf("the masters are %v", all)
		}
		return nil
	}
	wait := usualWait
	wait.Since = second(200)
	r.log.Fact(history.Fact{Kind: factkind.PropertiesAwaited, At: second(260), Guest: &history.Guest{Wait: &wait}})
	set := Set{OfTree: []Property{{Kind: recorded.Eventually, Name: "p", Check: oneMaster}}, Processes: map[int]Process{1: {}, 2: {}}}
	c := set.Checkers()[1].Check(&r.log)
	return len(c.Findings) > 0, c.Properties[0]
}

func TestWhatProgramsLeaveAsTheyEndIsNoFinding(t *testing.T) {
	master := func() *run { return newRun().register(1, "/m/a") }
	stored := func() *run { return newRun().commit(1, "/m/a=") }
	for name, c := range map[string]struct {
		run                *run
		found              bool
		judged, endedFalse int
	}{
		"it closes its session":       {master().heal().commit(15, "/m/a").returns(15), false, 1, 0},
		"its session expires later":   {master().heal().returns(100).commit(104, "/m/a"), false, 1, 0},
		"it leaves the right result":  {newRun().heal().commit(15, "/m/a=").returns(15), false, 1, 0},
		"it cleans up":                {stored().heal().commit(15, "/m/a").returns(15), false, 0, 1},
		"it says that it has stopped": {stored().heal().commit(30, "/m/a=stopped").returns(30), false, 1, 1},
		"no time to recover":          {master().commit(5, "/m/a").heal().returns(15), false, 0, 1},
		"it ends during the faults":   {master().commit(5, "/m/a").returns(5).heal(), false, 0, 1},

		"it never held":              {newRun().commit(1, "/m=").heal().returns(15), true, 1, 0},
		"it does not recover":        {master().commit(5, "/m/a").heal().returns(30), true, 1, 0},
		"its work loses a node":      {stored().commit(5, "/m/a").heal().returns(15), true, 1, 0},
		"its last write is wrong":    {stored().heal().commit(15, "/m/b=").returns(15), true, 1, 0},
		"two masters leave in turn":  {master().register(5, "/m/b").heal().commit(30, "/m/a").commit(31, "/m/b").returns(31), true, 1, 0},
		"it has not ended after all": {master().heal().commit(15, "/m/a"), true, 1, 0},
	} {
		found, tally := c.run.checkAfterEnd()
		require.Equal(t, c.found, found, name)
		require.Equal(t, []int{c.judged, c.endedFalse}, []int{tally.Judged, tally.EndedFalse}, name)
	}
}

func TestNoInvariantSeesTheTeardownOfAnInterruptedTest(t *testing.T) {
	start := func() *run { return newRun().commit(1, "/open=", "/done=", "/open/task=x") }
	require.Empty(t, start().fact(2, factkind.TestInterrupted).commit(3, "/done/task=x").always(inOnePlace).Findings)
	require.NotEmpty(t, start().commit(2, "/done/task=x").fact(3, factkind.TestInterrupted).always(inOnePlace).Findings)

	other := start()
	other.log.Fact(history.Fact{Kind: factkind.TestInterrupted, At: second(2), Client: 2})
	require.NotEmpty(t, other.commit(3, "/done/task=x").always(inOnePlace).Findings)
}

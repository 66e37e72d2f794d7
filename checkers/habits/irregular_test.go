package habits_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/checkers/habits"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

func TestDeadLettersDoNotStandInForResults(t *testing.T) {
	files := func(usual, afterError string, inMulti bool) program {
		return func(t turn) {
			path := wire.Path(fmt.Sprint(map[bool]string{false: usual, true: afterError}[t.faulty], "/", t.second))
			if !inMulti {
				t.request("create", path)
				return
			}
			t.request("multi", "")
			t.commit(wire.OpMulti, wire.NodeCreated, path)
		}
	}
	for _, inMulti := range []bool{false, true} {
		stopped, _ := judge(t, files("/jobs/done", "/jobs/dead", inMulti), 0)
		assert.Equal(t, []string{"habit-stopped: create /jobs/done/*"}, stopped)
		stopped, _ = judge(t, files("/inbox/client-A", "/inbox/client-B", inMulti), 0)
		assert.Empty(t, stopped, "the inbox of the next leader")
	}
}

func TestOneProcessThatFallsSilent(t *testing.T) {
	stopped, _ := judge(t, poller, 1)
	assert.Equal(t, []string{"habit-stopped: list /jobs; in one process"}, stopped)

	stopped, _ = judge(t, func(t turn) {
		if poller(t); t.stopped && t.second == faultAt {
			t.do(history.Op{Kind: history.Wire, Name: "getData", Path: "/turn", Watches: true}, history.OK)
		}
	}, 1)
	assert.Empty(t, stopped, "a standby with a watch")
}

// consuming has a producer, and a consumer that takes one job a second. That reports whenever it has emptied the queue.
func consuming(jobsAtFault int, takesAfterFault, reportsAfterFault bool) program {
	length := 0
	return func(t turn) {
		if t.client == 1 {
			if t.second == 0 {
				length = 0
			}
			jobs := 1
			if t.faulty && t.second == faultAt {
				jobs += jobsAtFault
			}
			for range jobs {
				t.commit(wire.OpCreate, wire.NodeCreated, "/jobs/1")
			}
			length += jobs
			return
		}
		if !t.faulty || takesAfterFault {
			t.commit(wire.OpDelete, wire.NodeDeleted, "/jobs/1")
			length--
		}
		if length == 0 && (!t.faulty || reportsAfterFault) {
			t.request("setData", "/idle")
		}
	}
}

func TestWorkThatDependsOnABacklog(t *testing.T) {
	stopped, _ := judge(t, consuming(20, true, true), 0)
	assert.Empty(t, stopped, "the backlog stays")
	stopped, _ = judge(t, consuming(0, true, false), 0)
	assert.Equal(t, []string{"habit-stopped: set /idle"}, stopped, "there is no backlog")
	stopped, _ = judge(t, consuming(20, false, true), 0)
	assert.Equal(t, []string{"habit-stopped: set /idle"}, stopped, "nobody works on the backlog")
}

func TestALockThatIsKeptFromItsFirstTurn(t *testing.T) {
	const turnAt = faultAt + 1
	setsUp := func(t turn) {
		if t.second != turnAt+t.client || t.client == 2 && t.faulty {
			return
		}
		t.do(history.Op{Kind: history.Acquire, Name: "/setup"}, history.OK)
		if !t.stopped {
			t.do(history.Op{Kind: history.Release, Name: "/setup"}, history.OK)
		}
	}
	stopped, _ := judge(t, setsUp, 0)
	assert.Empty(t, stopped)
	stopped, _ = judge(t, setsUp, 1)
	assert.Equal(t, []string{"habit-stopped: release /setup"}, stopped)

	assert.Equal(t, []string{"alive"}, names(learn(func(t turn) {
		if t.second == 1 && t.client == 1 {
			t.do(history.Op{Kind: history.Acquire, Name: "/leader"}, history.OK)
		}
	})), "a leader")
}

func TestAJobThatRunsOnceAMinute(t *testing.T) {
	minutely := func(t turn) {
		if t.second%60 == 0 && t.second > 0 {
			t.request("setData", "/report")
		}
	}
	assert.True(t, habits.Observe(run(minutely, false, 0), nil, at(65)).HasSeldomWork(at(10)), "after its first turn")
	assert.False(t, habits.Observe(run(poller, false, 0), nil, at(65)).HasSeldomWork(at(10)))
	assert.Equal(t, []string{"alive", "set /report"}, names(learn(minutely)))
}

func TestStaggeredStarts(t *testing.T) {
	h := habits.Habit{Class: habits.Class{Kind: habits.Read, Of: "/progress"}, Gap: clock.Span(9 * time.Second)}
	assert.Empty(t, habits.Wait{}.Staggered([]habits.Habit{h}, []string{h.Signature()}, 1))
	variants := habits.Wait{}.Staggered([]habits.Habit{h}, []string{h.Signature()}, 3)
	even, reversed := &variants[0], &variants[1]
	assert.Equal(t, 6*time.Second, even.StartDelay(3, 3))
	assert.Zero(t, reversed.StartDelay(3, 3))
	assert.Greater(t, reversed.StartDelay(1, 3), reversed.StartDelay(2, 3))
}

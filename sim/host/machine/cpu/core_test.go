package cpu

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/clock/kernel"
)

func TestTasksQueueUntilTheLastFaultEnds(t *testing.T) {
	k := kernel.New()
	core := New(k, "host")
	var ends []clock.Instant
	task := func() { ends = append(ends, k.Now()) }
	core.Submit(task)

	var first, second int
	liftFirst, liftSecond := core.SlowDown(10, &first), core.SlowDown(5, &second)
	for range 5 {
		core.Submit(task)
	}
	require.NoError(t, k.Run(20))
	liftSecond()
	require.NoError(t, k.Run(45))
	liftFirst()
	require.NoError(t, k.Run(100))

	require.Equal(t, []clock.Instant{0, 15, 30, 40, 45, 45}, ends)
	require.Equal(t, []int{5, 5}, []int{first, second})
	require.False(t, core.IsSlow())
}

func TestADrainedCoreStaysSlow(t *testing.T) {
	k := kernel.New()
	core := New(k, "host")
	var ends []clock.Instant
	task := func() { ends = append(ends, k.Now()) }
	core.SlowDown(10, new(int))
	core.Submit(task)
	require.NoError(t, k.Run(4))
	core.Drain()
	core.Submit(task)
	require.NoError(t, k.Run(100))
	require.Equal(t, []clock.Instant{4, 14}, ends)
}

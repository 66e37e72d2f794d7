package driver_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/clock/kernel"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/workloads/driver"
	"github.com/zoobreak/zoobreak/workloads/workload"
)

func TestAWarmUpUsesOneDriverAndStopsAtAFailure(t *testing.T) {
	for failing, want := range map[int]int{0: 10, 4: 4} {
		c := &driver.Config{Workload: log, Times: workload.TimesFor(10*time.Second, 100*time.Millisecond, 4*time.Second)}
		w := &world{Run: &driver.Run{Config: c, Kernel: kernel.New(), Log: &history.Log{}, Hosts: []string{"db1", "db2"}}, store: &store{}}
		w.State, w.Server = &workload.State{}, func(string) int { return 0 }
		w.answer = func(x exchange) string {
			assert.Equal(t, "db1", x.host, "a driver may keep its connection")
			if x.nth == failing {
				return x.id + " unknown"
			}
			return x.correct()
		}
		reader, ended := w.NewReader("probe", nil), false
		p := w.newProcess(0, reader)
		reader.Attach(p)
		reader.WarmUp(10, func() { ended = true })
		require.NoError(t, w.Kernel.Run(clock.Instant(time.Minute)))
		assert.True(t, ended)
		assert.False(t, p.alive)
		assert.Equal(t, []int{want, 1}, []int{w.requests, w.starts})
	}
}

package driver

import (
	"time"

	"github.com/zoobreak/zoobreak/workloads/workload"
)

// warmUpPause is the time between two writes of a warm-up. The servers' periodic work runs in it, and so is compiled too.
const warmUpPause = 100 * time.Millisecond

// MayWarmUp reports whether writes before the faults are cheap, and leave the clients the same states to meet. Each call of a
// command starts a program, and a queue with a backlog would seldom be empty.
func (c *Config) MayWarmUp() bool {
	return c.Commands == nil && c.Kind != workload.Queue && c.Kind != workload.Jobs
}

// WarmUp makes so many writes before the faults, at one server. It stops at the first that fails, which is the clients' to report.
func (f *Reader) WarmUp(writes int, done func()) {
	f.writeAtStart(func(err error) {
		if err == nil && writes > 1 {
			f.after(warmUpPause, func() { f.WarmUp(writes-1, done) })
			return
		}
		f.proc.End()
		done()
	})
}

package worker

import "runtime"

// collector frees the simulated files of earlier runs before the next one begins. Tapes keep the live heap large, so at
// GCPercent the runtime would take new memory for many runs, whose page faults cost more than collecting does.
type collector struct {
	allocated uint64 // in all, at the last collection
}

func (c *collector) collectIfLarge() {
	const large = 64 << 20
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	if stats.TotalAlloc-c.allocated >= large {
		c.allocated = stats.TotalAlloc
		runtime.GC()
	}
}

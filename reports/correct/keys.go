package correct

import "cmp"

// Cause describes why a leader was lost. The keys are part of the JSON output and so cannot be reworded.
func Cause(key string) string { return cmp.Or(causes[key], key) }

// Measure describes a quantity that checkers measure without a verdict. Its key is part of the JSON output too.
func Measure(key string) string { return cmp.Or(measures[key], key) }

var measures = map[string]string{
	"clients that look at a release":     "clients woken by a release",
	"ms that a read is behind":           "staleness of a read (ms)",
	"ms that a wait stays hot":           "wait without progress after the faults (ms)",
	"transactions that a read is behind": "staleness of a read (transactions)",
}

var causes = map[string]string{
	"disk":        "disk error",
	"cut off":     "partition",
	"standstill":  "pause",
	"slow":        "slowdown",
	"clock":       "clock fault",
	"several":     "several faults",
	"no fault on": "no fault",
}

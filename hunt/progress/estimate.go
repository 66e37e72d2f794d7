package progress

import (
	"fmt"
	"time"
)

// Estimate returns the end of a line that says how long the remaining seeds will take, and which setting limits that.
// It is empty if that time is unknown or short.
func Estimate(done int, all uint64, took time.Duration, setting string) string {
	if done == 0 || uint64(done) >= all {
		return ""
	}
	const format = "; about %.0f %s left, which %s would limit"
	switch seconds := took.Seconds() / float64(done) * float64(all-uint64(done)); {
	case seconds < 10:
		return ""
	case seconds < 120:
		return fmt.Sprintf(format, seconds, "s", setting)
	case seconds < 7200:
		return fmt.Sprintf(format, seconds/60, "min", setting)
	default:
		return fmt.Sprintf(format, seconds/3600, "h", setting)
	}
}

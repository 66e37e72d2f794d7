package warnings

import "github.com/zoobreak/zoobreak/history"

// IsDoubt reports whether a warning fails a strict test. A program that has ended in a long outage without breaking a rule does not.
func IsDoubt(w history.Warning) bool {
	return GroupOf(w.Kind) == MayBeBug && (w.Kind != "gave-up" || w.Rule != "")
}

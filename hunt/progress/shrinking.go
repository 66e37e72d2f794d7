package progress

import (
	"fmt"

	"github.com/zoobreak/zoobreak/reports"
)

// Shrinking describes how far shrinking has come, of at most budget runs. The budget is 0 if it is not known, as in a
// hunt, which lowers it for each finding by what its runs cost.
func Shrinking(s reports.ShrinkStep, budget int) string {
	limit := ""
	if budget > 0 {
		limit = fmt.Sprintf(" of at most %d", budget)
	}
	return fmt.Sprintf("shrinking, run %d%s: down to %s (Ctrl-C stops and reports that plan)", s.Runs, limit, s.Size)
}

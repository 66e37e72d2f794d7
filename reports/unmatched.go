package reports

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// maxClasses is how many classes of requests a message lists.
const maxClasses = 20

// UnmatchedSelectors lists the classes of requests that a run had, if a fault of a written plan aims at none of them. Otherwise it
// returns "". Their names follow from the run, so an author cannot know them in advance.
func UnmatchedSelectors(o *outcome.Outcome) string {
	var unmatched []string
	for _, f := range o.Faults {
		if _, isClass := o.Aimed[f.Request]; f.Request != "" && f.Pattern == "" && f.Fired+f.Seen+f.Refused == 0 && !isClass {
			unmatched = append(unmatched, "["+name(f.Request)+"]")
		}
	}
	if unmatched == nil {
		return ""
	}
	// The other targets are states of a client, such as "holder", which have no path.
	classes := slices.DeleteFunc(sorting.Keys(o.Aimed), func(target string) bool { return !strings.Contains(target, ":") })
	had := "the run had no class of requests"
	if more := len(classes) - maxClasses; more > 0 {
		classes = append(classes[:maxClasses], "and "+printable.Count(more, "other"))
	}
	if len(classes) > 0 {
		had = "the run had the classes " + strings.Join(classes, ", ")
	}
	return Printable("no request matched " + strings.Join(slices.Compact(unmatched), " or ") + "; " + had)
}

package declared

import (
	"fmt"
	"strings"

	"github.com/zoobreak/zoobreak/history/recorded"
)

// Seen returns Counts, with indented lines for the properties, the excuses and the load.
func Seen(n *recorded.Recipes) string {
	if n == nil {
		return ""
	}
	lines := append([]string{Counts(n)}, describeProperties(recorded.Items(n.Properties))...)
	for _, e := range recorded.Items(n.Excused) {
		lines = append(lines, fmt.Sprintf("Excused: %s (%s; see seed %s).", e, e.Name, e.Seed))
	}
	if load := describeLoad(n); load != "" && !Nothing(n) {
		lines = append(lines, load)
	}
	return strings.Join(lines, "\n  ")
}

// Counts returns one sentence about what the programs declared, or "" for nil.
func Counts(n *recorded.Recipes) string {
	if n == nil {
		return ""
	}
	if Nothing(n) {
		return "No recipe was checked: the program declared no lock, election, barrier, queue, view or registration (docs/checks.md)."
	}
	var parts []string
	add := func(shown bool, k int, one, many string) {
		if shown || k > 0 {
			parts = append(parts, count(k, one, many))
		}
	}
	add(n.Attempts > 0, n.Acquisitions, "acquisition", "acquisitions")
	add(n.Candidacies > 0, n.Terms, "term of a leader", "terms of leaders")
	add(n.Acquisitions+n.Terms > 0, n.Deposed, "holder lost its session or lease", "holders lost their session or lease")
	add(false, n.Arrivals, "arrival at a barrier", "arrivals at barriers")
	add(n.Arrivals > 0, n.Passes, "passed", "passed")
	add(n.Leaving > 0, n.Left, "left", "left")
	add(n.Puts > 0, n.Enqueued, "item enqueued", "items enqueued")
	add(n.Puts+n.Enqueued > 0, n.Processed, "processed", "processed")
	add(false, n.Views, "view", "views")
	add(false, n.Registrations, "registration", "registrations")
	add(false, n.Updates, "update of shared state", "updates of shared state")
	add(false, n.OwnChecks, "assertion or operation of the program", "assertions or operations of the program")
	attempts, properties := sumAttempts(recorded.Items(n.Properties))
	add(false, properties, "property", "properties")
	if HasProperty(n, recorded.Attempt) {
		parts = append(parts, fmt.Sprintf("%s of which %d succeeded", count(attempts.Judged+attempts.Failed, "call", "calls"), attempts.Judged))
	}
	return "Saw " + strings.Join(parts, ", ") + "."
}

// Incomplete describes each kind of recipe that was begun and never completed. Its rules had nothing to check, so the runs are no pass.
func Incomplete(n *recorded.Recipes) (gaps []string) {
	if n == nil {
		return nil
	}
	add := func(begun, completed int, format string) {
		if begun > 0 && completed == 0 {
			gaps = append(gaps, fmt.Sprintf(format, count(begun, "time", "times")))
		}
	}
	held := n.Acquisitions + n.Terms // a program may wait for an election as for a lock
	add(n.Attempts, held, "a lock was requested %s, and acquired in no run")
	add(n.Candidacies, held, "a program declared %s that it does not lead, and no run had a leader")
	add(n.Arrivals, n.Passes, "a barrier was reached %s, and passed in no run")
	add(n.Leaving, n.Left, "a party began to leave a barrier %s, and left it in no run")
	add(max(n.Puts, n.Enqueued), n.Processed, "a put into a queue was begun %s, and no run processed an item")
	return gaps
}

func count(n int, one, many string) string {
	if n == 1 {
		return "1 " + one
	}
	return fmt.Sprint(n, " ", many)
}

package lostreply

import (
	"cmp"
	"fmt"
	"maps"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Sum returns the counts of both. It changes neither.
func Sum(a, b recorded.WriteSites) recorded.WriteSites {
	sum := recorded.WriteSites{Sites: a.Sites, Spared: a.Spared || b.Spared, Unplaced: a.Unplaced || b.Unplaced, Unread: cmp.Or(a.Unread, b.Unread)}
	if len(b.Sites) > 0 {
		sum.Sites = maps.Clone(b.Sites)
		for site, lost := range a.Sites { //tidy:order-free it only adds
			sum.Sites[site] += lost
		}
	}
	return sum
}

// Lines says how many call sites a hunt has tried. If it is verbose, it lists them.
func Lines(seen recorded.WriteSites, verbose bool) []string {
	if len(seen.Sites) == 0 {
		return nil
	}
	tried := 0
	var list []string
	for _, site := range sorting.Keys(seen.Sites) {
		tried += min(1, seen.Sites[site])
		if verbose {
			list = append(list, fmt.Sprintf("  %d lost: %s", seen.Sites[site], site))
		}
	}
	text := fmt.Sprintf("Lost replies: tried %d of %d call sites that write", tried, len(seen.Sites))
	if len(seen.Sites) == 1 {
		text = fmt.Sprintf("Lost replies: tried %d of 1 call site that writes", tried)
	}
	if tried < len(seen.Sites) {
		text += "; each seed tries one"
	}
	text += "."
	if seen.Unplaced {
		text += " Writes without a known caller were not tried."
	}
	return append([]string{text}, list...)
}

// NoTarget returns the warning for a run that had no reply to lose. A suite has such tests, so that is only a note, unless
// the mode cannot work.
func NoTarget(seen recorded.WriteSites) history.Warning {
	if r := seen.Unread; r.Name != "" && len(seen.Sites) == 0 {
		return warnings.ModeLost("lost-replies", r.Name, "no reply was lost, because "+r.Reason,
			"run the test on a HotSpot JVM, or on a standard build of CPython that this release of zoobreak can read")
	}
	w := history.Warning{Kind: warnings.PartlyTested, Subject: string(fault.LostReply), Message: "no reply was lost, because "}
	switch {
	case len(seen.Sites) > 0:
		w.Message += "a write of the test itself was always under way on the same connection"
		w.Remedy = "give the test a client of its own"
	case seen.Unplaced:
		w.Message += "no write to ZooKeeper could be traced to the code under test"
		w.Remedy = "name that code in the setting packages; it must be Java or Python"
	case seen.Spared:
		w.Message += "only the test itself, its set-up or its tear-down wrote to ZooKeeper"
		w.Remedy = "keep the code under test out of the tests' files, and name it in the setting packages if it is a library"
	default:
		w.Message += "no write to ZooKeeper was seen to succeed"
		w.Remedy = "use lost-replies for tests that write to a ZooKeeper on their own host, without TLS"
	}
	return w
}

package zoo

import (
	_ "embed"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/node/bugs"
)

// Wave is how hard a bug of ZooKeeper was thought to be to find, from 1 to 3, before any was hunted. The first two waves
// are to be found in seconds. Mistakes that ZooKeeper never made count with the third.
func Wave(b bugs.Bug) int {
	for i, wave := range waves {
		if slices.Contains(strings.Fields(wave), string(b)) {
			return i + 1
		}
	}
	return len(waves) + 1
}

var waves = []string{
	`acks-before-history check-writes child-watch-by-data closing-session-writes counter-runs-into-epoch diff-instead-of-trunc
	epoch-proposed-again epoch-written-in-place events-for-everybody failed-multi-counts first-epoch-ack-counts informs-discarded
	leads-before-acks logs-behind-cut one-mode-for-both proposals-dropped reads-show-committed synced-sessions-untracked
	tail-forgotten truncates-one-off`,

	`accepted-epoch-unkept applied-before-quorum closing-goes-on deleted-not-kept entered-epoch-unkept epoch-accepted-twice
	epoch-before-history epoch-entered-late forwarded-late history-in-memory-first history-logged-late led-epoch-unkept
	moved-is-answered observers-accept observers-activate observers-count observers-promise owner-stays partial-sync-kept
	proposed-epoch-unkept serves-unapplied sessions-behind-tree snapshot-ahead-of-state snapshot-in-multi snapshot-unsynced
	stale-saved-late starts-empty synced-not-listed`,
}

// record has a line for each bug: its name, a star if it is kept out of tuning, the day on which its switch was added,
// and, if most hunts miss it, why.
//
//go:embed record.txt
var record string

// entry is one of those lines.
type entry struct {
	kept                 bool
	since, missedBecause string
}

func recorded(b bugs.Bug) entry {
	for line := range strings.Lines(record) {
		if words := strings.Fields(line); len(words) > 2 && words[0] == string(b) {
			return entry{words[1] == "*", words[2], strings.Join(words[3:], " ")}
		}
	}
	return entry{}
}

// Kept reports whether a bug is kept out of tuning, as every third one is. Which is written down: if they were
// counted off, each new bug would move the stars behind it onto bugs that have been used.
func Kept(b bugs.Bug) bool { return recorded(b).kept }

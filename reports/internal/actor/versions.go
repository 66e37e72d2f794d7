package actor

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
)

// Versions returns the starts of each process that has two versions, in order.
func Versions(log *history.Log) map[Actor][]*history.Fact {
	all := map[Actor][]*history.Fact{}
	for i := range log.Facts {
		if f := &log.Facts[i]; f.Kind == history.VersionStarted {
			all[Process(f.Client)] = append(all[Process(f.Client)], f)
		}
	}
	return all
}

// VersionsText lists the versions that a process has run, as in " (previous, new)". The faults show when they changed.
func VersionsText(starts []*history.Fact) string {
	var names []string
	for _, f := range starts {
		names = append(names, string(f.Version))
	}
	if names == nil {
		return ""
	}
	return " (" + strings.Join(slices.Compact(names), ", ") + ")"
}

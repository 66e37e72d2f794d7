package properties

import (
	"maps"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/declared"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/spelling"
)

// describePaths adds what the function has asked for to its tally. If it read only missing nodes, it also adds the signs that
// this is a mistake.
func (e *evaluation) describePaths(tally *recorded.Property, log *history.Log) {
	tally.Paths = e.namedPaths(log)
	if tally.Empty == 0 || tally.Paths == nil {
		return
	}
	entries := e.tree.state.entries
	existing := slices.DeleteFunc(slices.Sorted(maps.Keys(entries)), func(path string) bool {
		return !entries[path].existed || path == "/" || strings.HasPrefix(path+"/", "/zookeeper/")
	})
	if len(existing) == 0 {
		tally.Blank = 1
	}
	for _, named := range recorded.Items(tally.Paths) {
		if named.Missing != "" && tally.Similar == "" {
			tally.Similar = similarPath(named.Missing, existing)
		}
	}
}

// similarPath returns one of the sorted paths that a missing path or pattern may mean, or "". It differs by a typing error in the
// first name that is missing, or by a chroot.
func similarPath(missing string, existing []string) string {
	fixed, _, isPattern := strings.Cut(missing, "*")
	if isPattern {
		fixed = fixed[:strings.LastIndex(fixed, "/")]
	}
	parent := ""
	for name := range strings.SplitSeq(strings.TrimPrefix(fixed, "/"), "/") {
		if _, exists := slices.BinarySearch(existing, parent+"/"+name); exists {
			parent += "/" + name
			continue
		}
		i := slices.IndexFunc(existing, func(path string) bool {
			sibling, isBelow := strings.CutPrefix(path, parent+"/")
			return isBelow && isMistyped(name, sibling) || parent == "" && (strings.HasSuffix(path, fixed) || strings.HasSuffix(fixed, path))
		})
		if i >= 0 && name != "" {
			return existing[i]
		}
		break
	}
	return ""
}

// isMistyped is false for names that differ only in a number, as those of shards do.
func isMistyped(name, other string) bool {
	edits := min(min(len(name), len(other))/4, 2) // short names differ in one letter by chance
	isNumbered := declared.WithoutNumbers(name) == declared.WithoutNumbers(other)
	return !isNumbered && !strings.Contains(other, "/") && spelling.Distance(strings.ToLower(name), strings.ToLower(other)) <= edits
}

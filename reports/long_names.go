package reports

import (
	"cmp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// How the name of a node is shortened.
const (
	longName     = 64 // bytes from which it is; a lock's node with a GUID and a sequence number has fewer
	nameContext  = 8  // bytes kept at each end, and on both sides of a difference
	leastOmitted = 8
)

// shortNames returns a replacer that shortens the long names of a history's nodes. It keeps the places where they differ, so
// two nodes never read alike, and one node reads the same in every step.
func shortNames(log *history.Log) *strings.Replacer {
	long := map[string]bool{}
	for i := 0; log != nil && i < len(log.Facts); i++ {
		if path := string(log.Facts[i].Path); len(path) >= longName {
			for part := range strings.SplitSeq(path, "/") {
				long[part] = true
			}
		}
	}
	names := slices.DeleteFunc(sorting.Keys(long), func(s string) bool { return len(s) < longName })
	short, uses := map[string]string{}, map[string]int{}
	for i, s := range names {
		short[s] = cutWhereAlike(s, names[max(i-1, 0):min(i+2, len(names))])
		uses[short[s]]++
	}
	sorting.Stable(names, func(a, b string) int { return cmp.Compare(len(b), len(a)) }) // one may begin with another
	var pairs []string
	for _, s := range names {
		if uses[short[s]] > 1 {
			short[s] = s
		}
		pairs = append(pairs, s, short[s])
	}
	return strings.NewReplacer(pairs...)
}

// cutWhereAlike keeps the ends of a name, and its first difference from each of the others.
func cutWhereAlike(s string, others []string) string {
	points := []int{0, len(s)}
	for _, other := range others {
		same := 0
		for same < min(len(s), len(other)) && s[same] == other[same] {
			same++
		}
		points = append(points, same)
	}
	sorting.Values(points)
	var b strings.Builder
	done := 0
	for i := 1; i < len(points); i++ {
		if from, to := points[i-1]+nameContext, points[i]-nameContext; to-from >= leastOmitted {
			b.WriteString(s[done:from] + "...")
			done = to
		}
	}
	return strings.ToValidUTF8(b.String()+s[done:], "")
}

// shortened applies shortNames to a text about a finding.
func (f Finding) shortened(text string) string {
	if f.Outcome == nil {
		return text
	}
	return shortNames(f.Outcome.History).Replace(text)
}

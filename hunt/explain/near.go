package explain

import (
	"cmp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Near returns up to five names that are like one that is not there.
func (b *Book) Near(name string) (all []string) {
	type candidate struct {
		name string
		far  int
	}
	var found []candidate
	for _, e := range b.entries {
		far := distance(letters(name), letters(e.Name))
		for _, a := range e.aliases {
			far = min(far, distance(letters(name), letters(a)))
		}
		found = append(found, candidate{e.Name, far})
	}
	sorting.Stable(found, func(x, y candidate) int { return cmp.Compare(x.far, y.far) })
	for _, c := range found {
		if len(all) < 5 && c.far <= max(2, len(name)/3) && !slices.Contains(all, c.name) {
			all = append(all, c.name)
		}
	}
	return all
}

// distance is how many letters must be added, removed or replaced to make one word of the other
// (Levenshtein). A word that is a part of the other is near.
func distance(a, b string) int {
	if len(a) > 2 && a != b && strings.Contains(b, a) {
		return 1
	}
	row := make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := range len(a) {
		before := row[0] // of the row above, one to the left
		row[0] = i + 1
		for j := range len(b) {
			replaced := before
			if a[i] != b[j] {
				replaced++
			}
			before = row[j+1]
			row[j+1] = min(replaced, row[j]+1, before+1)
		}
	}
	return row[len(b)]
}

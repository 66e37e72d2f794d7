package explain

import (
	_ "embed" // for the diffs
	"strings"
)

//go:embed fixes.txt
var fixesText string

// fixes are diffs from the code of each mistake to that of the recipe which avoids it, by the number of the mistake.
var fixes = readFixes()

func readFixes() map[string]string {
	all := map[string]string{}
	for section := range strings.SplitSeq(fixesText, "\n=== ") {
		id, diff, _ := strings.Cut(strings.TrimPrefix(section, "=== "), "\n")
		all[id] = diff
	}
	return all
}

package correct

import (
	_ "embed" // for the table
	"strings"

	"github.com/zoobreak/zoobreak/history/outcome"
)

//go:embed checkers.txt
var checkersText string

// Purpose is Checker for the checker of a result.
func Purpose(c outcome.Check) string {
	if c.Namesake {
		return ""
	}
	return Checker(c.Name)
}

// Checker says in a few words what a checker checks. It is empty for a custom checker.
func Checker(name string) string {
	for line := range strings.Lines(checkersText) {
		if purpose, ok := strings.CutPrefix(line, name+": "); ok && !strings.HasPrefix(line, "#") {
			return strings.TrimSpace(purpose)
		}
	}
	return ""
}

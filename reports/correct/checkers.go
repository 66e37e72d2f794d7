package correct

import (
	_ "embed" // for the table
	"strings"
)

//go:embed checkers.txt
var checkersText string

// Checker says in a few words what a checker checks. It is empty for a custom checker.
func Checker(name string) string {
	for line := range strings.Lines(checkersText) {
		if purpose, ok := strings.CutPrefix(line, name+": "); ok && !strings.HasPrefix(line, "#") {
			return strings.TrimSpace(purpose)
		}
	}
	return ""
}

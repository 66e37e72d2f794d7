package printable

import (
	"fmt"
	"strings"
)

// Clip returns at most the first limit bytes of a text, with the replacement for each run of invalid UTF-8. A character that
// the limit splits is invalid too. Signatures and digests can contain the result, so a caller's limit and replacement are
// part of the stored formats.
func Clip(text string, limit int, replacement string) string {
	return strings.ToValidUTF8(text[:min(len(text), limit)], replacement)
}

// Count returns a number with its noun: "1 fault", "2 faults", "2 batches".
func Count(n int, noun string) string {
	switch {
	case n == 1:
	case strings.HasSuffix(noun, "ch"):
		noun += "es"
	default:
		noun += "s"
	}
	return fmt.Sprintf("%d %s", n, noun)
}

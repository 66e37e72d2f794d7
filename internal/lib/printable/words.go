package printable

import "strings"

// Clip returns at most the first limit bytes of a text, with the replacement for each run of invalid UTF-8. A character that
// the limit splits is invalid too. Signatures and digests can contain the result, so a caller's limit and replacement are
// part of the stored formats.
func Clip(text string, limit int, replacement string) string {
	return strings.ToValidUTF8(text[:min(len(text), limit)], replacement)
}

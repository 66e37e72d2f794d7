package runchecks

import (
	"regexp"
	"strings"
)

// hexID matches a UUID, a number after 0x, and a word of at least eight hexadecimal digits.
var hexID = regexp.MustCompile(`(?i)\b([0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|0x[0-9a-f]+|[0-9a-f]{8,})\b`)

// shapeWithoutIDs is Shape that also leaves out hexadecimal ids, which would make a signature of each occurrence.
func shapeWithoutIDs(message string) string {
	return Shape(hexID.ReplaceAllStringFunc(message, func(word string) string {
		if !strings.ContainsAny(word, "0123456789") {
			return word
		}
		return "#"
	}))
}

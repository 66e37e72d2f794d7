package logline

import (
	"regexp"
	"slices"
	"strings"
)

// Words finds any of some words, in any case. Most lines have none, and plain searches show that many times faster than a
// regular expression with alternatives does.
type Words struct {
	plain   []string
	pattern *regexp.Regexp
}

// NewWords takes words in lower case, separated by "|". Their only special syntax is \b, for the boundary of a word.
func NewWords(list string) Words {
	return Words{strings.Split(strings.ReplaceAll(list, `\b`, ""), "|"), regexp.MustCompile("(?i)" + list)}
}

// MatchString reports whether a line has one of the words.
func (w Words) MatchString(line string) bool {
	return hasAny(line, w.plain) && w.pattern.MatchString(line)
}

// hasAny reports whether a line, in lower case, contains one of the parts.
func hasAny(line string, parts []string) bool {
	lower := strings.ToLower(line)
	return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(lower, part) })
}

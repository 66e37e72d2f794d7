package logline

import (
	"regexp"
	"strings"
)

var (
	messageField = regexp.MustCompile(`\b(?:msg|message)"?[=:] ?"((?:[^"\\]|\\.)+)"`)
	errorField   = regexp.MustCompile(`\b(?:err|error)"?[=:] ?"((?:[^"\\]|\\.)+)"`)
	// prefix matches times, ids, names of threads and the punctuation between them.
	prefix = regexp.MustCompile(`^(?:[A-Z][a-z]{2} +\d+ |\[[^\]]*\]|\d\S*\s|\S+:\d+[:\]]\s|UTC |[\s:|\]>-])+`)
	// variable matches quoted text, brackets, paths, and words with a digit.
	variable = regexp.MustCompile(`"[^"]*"|\B'[^']*'|\[[^\]]*\]|\{.*\}|[^\s(=]*[\d/](?:\S*[^\s:,;)])?`)
)

// Message returns a line without what its logger has added. It is the whole line if nothing else would be left.
func Message(line string) string { return Levels{}.Message(line) }

// Message is the function Message for a signature.
func (l Levels) Message(line string) string {
	if m := messageField.FindStringSubmatch(line); m != nil {
		if reason := errorField.FindStringSubmatch(line); reason != nil {
			m[1] += ": " + reason[1]
		}
		return strings.ReplaceAll(m[1], `\"`, `"`)
	}
	_, end := l.field(line)
	if end == 0 || line[0] == '{' {
		_, end = findLevel(line)
	}
	if message := strings.TrimSpace(prefix.ReplaceAllLiteralString(line[end:], "")); message != "" {
		return message
	}
	return line
}

// shapeWords is enough to tell errors apart. Later words are mostly details of one occurrence.
const shapeWords = 10

// Shape returns the first words of a message, with # for what differs between its occurrences. It has no semicolon.
func Shape(message string) string {
	var words []string
	for word := range strings.FieldsSeq(variable.ReplaceAllLiteralString(strings.ReplaceAll(message, ";", ","), "#")) {
		if n := len(words); n > 0 && word[0] == '#' && strings.TrimRight(words[n-1], ",") == "#" { // a list may have any length
			words = words[:n-1]
		}
		words = append(words, word)
	}
	return strings.Trim(strings.Join(words[:min(len(words), shapeWords)], " "), " #:,.")
}

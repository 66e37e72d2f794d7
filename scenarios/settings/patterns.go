package settings

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
)

// patterns select findings. A pattern may contain commas, so a test or a file gives each one alone.
type patterns struct{ to *[]string }

func (patterns) form() string               { return "pattern" }
func (patterns) split(text string) []string { return []string{text} }
func (v patterns) String() string           { return strings.Join(*v.to, "\n") }

func (v patterns) set(pattern string) error {
	add(v.to, pattern)
	return nil
}

var (
	// bareName matches a rule or a library's defect, with or without a class.
	bareName = regexp.MustCompile(`^[\w./-]+( \[\w+\])?$`)
	// jsonList needs the quote, because the name of a property may begin with a bracket.
	jsonList = regexp.MustCompile(`^\s*\[\s*["']`)
)

// unpackPatterns returns the patterns in the one text of a variable or an option. That is a JSON list, or else lines.
// A line is split at its commas only if it consists of bare names, so a signature stays whole.
func unpackPatterns(text string) (all []string, err error) {
	if jsonList.MatchString(text) {
		if json.Unmarshal([]byte(text), &all) != nil {
			return nil, mustBe(`a pattern, or a JSON list such as ["a: b, c", "d"]`)
		}
		return all, nil
	}
	if !strings.Contains(text, "\n") {
		return splitNames(text), nil
	}
	for line := range strings.Lines(text) {
		if line = strings.TrimSpace(line); line != "" { // a pom or a workflow indents its lines
			all = append(all, splitNames(line)...)
		}
	}
	return all, nil
}

func splitNames(line string) []string {
	parts := strings.Split(line, ",")
	for i := range parts {
		parts[i] = strings.TrimSpace(parts[i])
	}
	if len(parts) == 1 || slices.ContainsFunc(parts, func(part string) bool { return !bareName.MatchString(part) }) {
		return []string{line}
	}
	return parts
}

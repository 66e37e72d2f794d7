package explain

import (
	_ "embed" // for the texts
	"strings"
)

//go:embed about.txt
var aboutText string

//go:embed steps.txt
var stepsText string

// about and steps are keyed by kind and name: "bug ack-before-sync".
var (
	about = readSections(aboutText)
	steps = readSections(stepsText)
)

// readSections reads sections that blank lines separate. Each has a key, and then one item per line; consecutive lines that
// begin with a tab are one item. A section that begins with # is a comment.
func readSections(text string) map[string][]string {
	all := map[string][]string{}
	for section := range strings.SplitSeq(text, "\n\n") {
		lines := strings.Split(strings.TrimSpace(section), "\n")
		if strings.HasPrefix(lines[0], "#") {
			continue
		}
		var items []string
		for _, line := range lines[1:] {
			if last := len(items) - 1; last >= 0 && strings.HasPrefix(line, "\t") && strings.HasPrefix(items[last], "\t") {
				items[last] += "\n" + line
			} else {
				items = append(items, line)
			}
		}
		all[lines[0]] = items
	}
	return all
}

func key(kind, name string) string { return strings.ReplaceAll(kind, " ", "-") + " " + name }

// sentence begins with a capital letter and ends with a full stop.
func sentence(s string) string {
	if s = strings.TrimSpace(s); s == "" {
		return s
	}
	s = strings.ToUpper(s[:1]) + s[1:]
	if !strings.ContainsAny(s[len(s)-1:], ".:?!\"") {
		s += "."
	}
	return s
}

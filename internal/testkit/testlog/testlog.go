package testlog

import (
	"regexp"
	"strings"
)

var (
	framing = regexp.MustCompile(`^=== (?:RUN|PAUSE|CONT|NAME) +(\S*)`)
	message = regexp.MustCompile(`(?m)^    \S+\.go:\d+: (\S.*)`)
	skipped = regexp.MustCompile(`^ *--- SKIP: (\S+) `)
)

// IsFraming reports whether a line only says to which test the next lines belong.
func IsFraming(line string) bool { return framing.MatchString(line) }

// Reason takes the output of one skipped test, and returns the first line of its last message.
func Reason(output string) string {
	all := message.FindAllStringSubmatch(output, -1)
	if len(all) == 0 {
		return "no reason is given"
	}
	return strings.TrimSpace(all[len(all)-1][1])
}

// Skip is a skipped test or subtest.
type Skip struct{ Test, Reason string }

// Skips takes the output of a test binary that ran with -test.v.
func Skips(output string) (all []Skip) {
	current, lines := "", map[string][]string{}
	for line := range strings.Lines(output) {
		if match := framing.FindStringSubmatch(line); match != nil {
			current = match[1]
		}
		if match := skipped.FindStringSubmatch(line); match != nil {
			all = append(all, Skip{match[1], Reason(strings.Join(lines[match[1]], ""))})
		}
		lines[current] = append(lines[current], line)
	}
	return all
}

package output

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// What is shown of an entry.
const (
	maxBytes  = 400 // of a line
	headBytes = 140 // kept from the beginning of a longer line
	maxFrames = 6   // lines of one stack
	maxLines  = 24  // below the first
)

// reasonField matches where a structured log line gives its reason.
var reasonField = regexp.MustCompile(`\b(error|err|reason|cause)"?[=:]`)

// Abridge shortens a long line without losing its reason, which is in a field such as "error", or else at the end.
func Abridge(line string) string {
	if len(line) <= maxBytes {
		return line
	}
	const rest = maxBytes - headBytes
	from := len(line) - rest
	if at := reasonField.FindStringIndex(line[headBytes:]); at != nil {
		from = min(from, headBytes+at[0])
	}
	short := line[:headBytes] + " ... " + line[from:from+rest]
	if from+rest < len(line) {
		short += " ..."
	}
	return strings.ToValidUTF8(short, "")
}

// Below returns the lines after the first. Of each stack it keeps the frames that cutStack chooses. Of very many lines
// it keeps the first and the last, where the root cause is.
func (e *Entry) Below() (lines []string) {
	for rest := e.More; len(rest) > 0; {
		n := 1
		for rest[0].Frame && n < len(rest) && rest[n].Frame {
			n++
		}
		var run []string
		for _, l := range rest[:n] {
			run = append(run, Abridge(strings.ReplaceAll(l.Text, "\t", "    ")))
		}
		run = cutStack(run, e.isPython())
		lines, rest = append(lines, run...), rest[n:]
	}
	return elide(lines, maxLines/3, maxLines-maxLines/3)
}

// elide keeps the first and the last lines, and says how many lie between.
func elide(lines []string, first, last int) []string {
	omitted := len(lines) - first - last
	if omitted <= 1 {
		return lines
	}
	return slices.Concat(lines[:first], []string{fmt.Sprintf("    (%d lines omitted)", omitted)}, lines[len(lines)-last:])
}

// Gist is Below without the frames: the lines that state an error.
func (e *Entry) Gist() (lines []string) {
	for _, l := range e.More {
		if !l.Frame && !traceHeader.MatchString(l.Text) {
			lines = append(lines, Abridge(strings.TrimSpace(l.Text)))
		}
	}
	return elide(lines, 1, 2)
}

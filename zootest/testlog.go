package zootest

import (
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/history/recorded"
)

var (
	// logEntry is the line of source that has logged, and its text, whose further lines are indented twice.
	logEntry = regexp.MustCompile(`(?m)^ {4}(\S.*?:\d+): (.*(?:\n {8}.*)*)`)
	// testifyField is a label of testify's output and its text, whose further lines have a blank label.
	testifyField = regexp.MustCompile(`(?m)^\t(Error Trace|Error|Test|Messages): *\t(.*(?:\n\t +\t.*)*)`)
	testifyBreak = regexp.MustCompile(`\n\t +\t`)
)

// outputLines matches what was written to t.Output, which names no line of source.
var outputLines = regexp.MustCompile(`(?m)^ {4}(\S.*)$`)

// describeOutput is describeLog for a log without entries. Its last line is the most likely to say what has failed.
func describeOutput(log string) (message, detail string) {
	var lines []string
	for _, m := range outputLines.FindAllStringSubmatch(log, -1) {
		lines = append(lines, m[1])
	}
	const most = 20
	if len(lines) < 2 {
		return strings.Join(lines, ""), ""
	}
	return lines[len(lines)-1], "The test's output ends with:\n  " + strings.Join(lines[max(0, len(lines)-most):], "\n  ") + "\n"
}

// describeLog returns one line for a test's log, and the whole text of each entry that has several lines.
// An assertion in a loop, or in every client, is reported once.
func describeLog(log string) (message, detail string) {
	if !logEntry.MatchString(log) {
		return describeOutput(log)
	}
	var summaries []string
	seen := map[string]bool{}
	for _, m := range logEntry.FindAllStringSubmatch(log, -1) {
		place, text := m[1], strings.ReplaceAll(m[2], "\n        ", "\n")
		place, text = tidyMock(place, text)
		if seen[place] {
			continue
		}
		seen[place] = true
		summary, whole := describeEntry(text)
		summaries = append(summaries, place+": "+strings.Join(strings.Fields(summary), " "))
		if strings.Contains(whole, "\n") {
			detail += place + ":\n" + strings.NewReplacer("\n", "\n  ", "\t", "    ").Replace("  "+whole) + "\n"
		}
	}
	return strings.Join(summaries, "; "), detail
}

// describeEach returns one line for each distinct entry of a log, even if one line of source has written several.
func describeEach(log string) (all []string) {
	for _, entry := range logEntry.FindAllString(log, -1) {
		if message, _ := describeLog(entry); !slices.Contains(all, message) {
			all = append(all, message)
		}
	}
	return all
}

// onlyPlace returns the line that has logged, or nil if several have: the log does not say which of them is the failure.
func onlyPlace(log string) *recorded.Line {
	var places []string
	for _, m := range logEntry.FindAllStringSubmatch(log, -1) {
		place, _ := tidyMock(m[1], strings.ReplaceAll(m[2], "\n        ", "\n"))
		places = append(places, place)
	}
	if places = slices.Compact(places); len(places) != 1 {
		return nil
	}
	colon := strings.LastIndexByte(places[0], ':')
	number, _ := strconv.Atoi(places[0][colon+1:]) // logEntry has matched digits
	return &recorded.Line{File: path.Base(places[0][:colon]), Number: number}
}

// longestSummary is the length up to which the message repeats the first paragraph of an entry, and not only its first line.
const longestSummary = 160

func firstWords(text string) string {
	text, _, _ = strings.Cut(strings.TrimSpace(text), "\n\n")
	if len(text) > longestSummary {
		text, _, _ = strings.Cut(text, "\n")
	}
	return text
}

func describeEntry(text string) (summary, whole string) {
	fields := map[string]string{}
	for _, m := range testifyField.FindAllStringSubmatch(text, -1) {
		fields[m[1]] = strings.TrimSpace(testifyBreak.ReplaceAllString(m[2], "\n"))
	}
	if fields["Error"] == "" {
		return firstWords(text), strings.TrimSpace(text)
	}
	summary, whole = firstWords(fields["Error"]), fields["Error"]
	if message := fields["Messages"]; message != "" {
		summary, whole = firstWords(message)+": "+summary, message+"\n"+whole
	}
	if trace := userTrace(fields["Error Trace"]); len(trace) > 1 {
		whole += "\nTrace:\n  " + strings.Join(trace, "\n  ")
	}
	return summary, whole
}

// userTrace returns the places of testify's trace that are in the user's code.
func userTrace(trace string) (places []string) {
	for line := range strings.Lines(trace) {
		place := strings.TrimSpace(line)
		if (frame{file: strings.TrimRight(place, ":0123456789")}).ofUser() {
			places = append(places, place)
		}
	}
	return slices.Compact(places)
}

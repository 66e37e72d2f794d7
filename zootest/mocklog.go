package zootest

import (
	"path"
	"regexp"
	"strings"
)

// The parts of what testify's mocks log.
var (
	mockTrace   = regexp.MustCompile(`(?m)^\t*at: \[(.*:\d+)\]$`)
	mockPlace   = regexp.MustCompile(`\S.*?\.\w+:\d+`) // a path may contain spaces
	mockHeading = regexp.MustCompile(`(mock: Unexpected Method Call)\n-+\n\n`)
)

// tidyMock rewrites a mock's log entry, so that its first paragraph names the call, and its place and trace are the user's.
// It leaves other entries as they are.
func tidyMock(place, text string) (string, string) {
	text = mockHeading.ReplaceAllString(text, "$1: ")
	m := mockTrace.FindStringSubmatch(text)
	if m == nil {
		return place, text
	}
	trace := userTrace(strings.Join(mockPlace.FindAllString(m[1], -1), "\n"))
	if len(trace) == 0 {
		return place, text
	}
	if strings.HasPrefix(path.Base(place), "mock.go:") { // the trace begins in the mock's method, and its caller says more
		place = path.Base(trace[min(1, len(trace)-1)])
	}
	return place, strings.Replace(text, m[0], "\nTrace:\n  "+strings.Join(trace, "\n  "), 1)
}

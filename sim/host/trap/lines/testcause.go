package lines

import (
	"regexp"
	"slices"
	"strings"
)

var (
	// exceptionType matches the type with which a message begins, and has it without its package as a group.
	exceptionType = regexp.MustCompile(`^(?:[\w$]+\.)*([A-Z][\w$]*)(?: \[\w+\])?(?::|$)`)
	assertionType = regexp.MustCompile(`Assert|Comparison|^Failed$|^Error$`)
	// pythonAssertion matches an assertion that a traceback of unittest or pytest quotes.
	pythonAssertion = regexp.MustCompile(`^(>?) +((?:assert\b|self\.(?:assert|fail)|pytest\.fail|with (?:pytest\.raises|self\.assert)).*)`)
	// sourceLine matches a frame of the JVM, Node or Go.
	sourceLine = regexp.MustCompile(`[\w.$-]+\.(?:java|kt|scala|go|[cm]?[jt]s):\d+`)
	goMessage  = regexp.MustCompile(`^\s+(\S+\.go:\d+):`)
	// notOfAssertion matches the frames of frameworks and runtimes, and where Node says that the test begins.
	notOfAssertion = regexp.MustCompile(`junit\.|org\.(?:opentest4j|assertj|hamcrest)\.|java\.base/|node_modules|/src/(?:testing|runtime)/|^\s+location: `)
	// firstValue matches a message from the first thing that may differ between runs.
	firstValue = regexp.MustCompile(`(?s)(?:\w*\d|["'<\[({:=]).*`)
)

// causeOfFailure tells the failures of one test apart. An exception is known by its type alone, because a fault can raise it
// at any call. An assertion is known by its source or its place, because its message has the values of the run.
func causeOfFailure(message string, report []string) string {
	if m := exceptionType.FindStringSubmatch(message); m != nil {
		if !assertionType.MatchString(m[1]) {
			return m[1]
		}
		message = message[len(m[0]):]
	}
	if source := quotedAssertion(report); source != "" {
		return shorten(source, 100)
	}
	for _, line := range slices.Backward(report) { // go test prints logs as it does errors, and a fatal error comes last
		if m := goMessage.FindStringSubmatch(line); m != nil {
			return m[1]
		}
	}
	for _, line := range report {
		if place := sourceLine.FindString(line); place != "" && !notOfAssertion.MatchString(line) {
			return place
		}
	}
	return strings.TrimSpace(firstValue.ReplaceAllLiteralString(message, ""))
}

// quotedAssertion returns the innermost assertion of a Python traceback, or "". pytest also quotes the lines before it, and
// then marks the one that failed.
func quotedAssertion(report []string) (source string) {
	marks := strings.Contains("\n"+strings.Join(report, "\n"), "\n> ")
	for _, line := range report {
		if m := pythonAssertion.FindStringSubmatch(line); m != nil && marks == (m[1] != "") {
			source = m[2]
		}
	}
	return source
}

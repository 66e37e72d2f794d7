package jepsen

import (
	"fmt"
	"regexp"
	"strings"
)

var (
	// opLine is a line of history.txt, or a log message: process, type, f, and then the value and an error.
	opLine = regexp.MustCompile(`^("[^"]*"|\S+)[ \t]+:(\S+)[ \t]+(\S+)[ \t]*`)
	// opLogger ends the prefix of a log line that may hold an operation.
	opLogger = regexp.MustCompile(`jepsen\.(?:util|print)\]?(?::| -)?[ \t]+`)
	// opInLine finds an operation after the prefix of any other logger.
	opInLine = regexp.MustCompile(`(?:^|[ \t])((?:\d+|:nemesis)[ \t]+:(?:invoke|ok|fail|info)[ \t]+:\S)`)
)

// textEvents reads history.txt or a log. A log has other lines too, which are counted in a note. In history.txt the
// only other lines are the rest of a multi-line error.
func textEvents(text string, appends *appendReader) (events []event, notes []string, err error) {
	first, _, _ := strings.Cut(strings.TrimSpace(text), "\n")
	isLog, inError := !startsWithProcess(first), false
	skipped, number := 0, int32(0)
	for line := range strings.Lines(text) {
		number++
		if line = strings.TrimSpace(line); line == "" {
			continue
		}
		message, isOp := operationIn(line, isLog)
		if !isOp && (isLog || inError) {
			skipped++
			continue
		}
		e, err := textEvent(message, number)
		if err != nil {
			return nil, nil, err
		}
		appends.convert(&e)
		events, inError = append(events, e), e.err != ""
	}
	if len(events) == 0 {
		return nil, nil, fmt.Errorf("no line is an operation of a history in EDN, JSON or text; the first is %s", Quote(first).Short())
	}
	if skipped > 0 {
		notes = append(notes, fmt.Sprintf("skipped lines that are no operations: %d", skipped))
	}
	return events, notes, nil
}

// startsWithProcess reports whether a message is meant as an operation, valid or not.
func startsWithProcess(message string) bool {
	end := strings.IndexAny(message, " \t")
	if end < 0 {
		end = len(message)
	}
	process, rest := message[:end], strings.TrimLeft(message[end:], " \t")
	isNumber := process != "" && strings.Trim(process, "0123456789") == ""
	if process == ":nemesis" {
		return true
	}
	if isNumber {
		return strings.HasPrefix(rest, ":")
	}
	return strings.HasPrefix(rest, ":invoke\t") || strings.HasPrefix(rest, ":ok\t") ||
		strings.HasPrefix(rest, ":fail\t") || strings.HasPrefix(rest, ":info\t")
}

// operationIn returns a line without the logger's prefix.
func operationIn(line string, isLog bool) (message string, ok bool) {
	if isLog && strings.HasPrefix(line, ":nemesis") { // a log begins with the test's map, which has that key too
		return line, opInLine.MatchString(line)
	}
	if ok := startsWithProcess(line); ok || !isLog {
		return line, ok
	}
	if at := opLogger.FindStringIndex(line); at != nil && startsWithProcess(line[at[1]:]) {
		return line[at[1]:], true
	}
	if at := opInLine.FindStringSubmatchIndex(line); at != nil {
		return line[at[2]:], true
	}
	return line, false
}

func textEvent(message string, line int32) (event, error) {
	parts := opLine.FindStringSubmatch(message)
	if parts == nil {
		return event{}, errorAt(line, "expected a process, a type, an operation and a value, such as 0 :invoke :read nil, found %s", Quote(message).Short())
	}
	rest := message[len(parts[0]):]
	s := scanner{rest: rest, line: line}
	value, err := s.value()
	if err != nil {
		// Only the values of clients' invocations and successes matter; the others may be any Java object.
		if parts[1] != ":nemesis" && (parts[2] == "invoke" || parts[2] == "ok") {
			return event{}, err
		}
		value, s.rest = Quote(rest), ""
	}
	e := event{line: line, value: value, err: strings.TrimSpace(s.rest), index: -1}
	if e.err != "" && s.rest[0] != '\t' && parts[1] != ":nemesis" && (parts[2] == "invoke" || parts[2] == "ok") {
		return e, errorAt(line, "expected one value, found %s", Quote(rest).Short())
	}
	f := Value{text: parts[3]}
	if !f.IsKeyword() {
		f = Quote(strings.Trim(parts[3], `"`))
	}
	return e, e.identify(Value{text: parts[1]}, Value{text: ":" + parts[2]}, f)
}

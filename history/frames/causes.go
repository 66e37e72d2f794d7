package frames

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
)

// FirstCause returns the exception with which the last chain in some output began, and the stack that it was raised in, innermost
// first. The stack is nil unless an exception was passed on inside another one.
func FirstCause(lines []string) (e Error, stack []history.Site) {
	var isCause, linked bool
	var python []history.Site // Python prints the frames before their exception
	for _, line := range lines {
		text, causes := strings.CutPrefix(line, "Caused by: ")
		switch f, isFrame := Parse(line); {
		case isFrame && f.Format == JavaTrace:
			stack = append(stack, f.Site)
		case isFrame:
			python = slices.Insert(python, 0, f.Site)
		case LinksPythonErrors(line):
			linked = true
		case ParseError(text).Type == "":
		case linked && python != nil:
			isCause, linked, python = true, false, nil
		default:
			e, stack, isCause, python = ParseError(text), python, causes, nil
		}
	}
	if !isCause {
		return Error{}, nil
	}
	return e, stack
}

package processes

import (
	"path"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/frames"
)

// futureReader says what the code that asks a failed future for its result does with the exception.
type futureReader uint8

const (
	passesItOn  futureReader = iota // to the user's code
	dropsIt                         // the user's code has not asked for it
	withholdsIt                     // it passes one on only if all its tasks fail
)

// readerOf takes the stack of a thread that reads a future, innermost first.
func readerOf(stack []history.Site) futureReader {
	for _, s := range stack {
		switch method := path.Ext(s.Function); {
		case frames.IsUsers(s):
			return passesItOn
		case method == ".invokeAll": // it calls get only to wait
			return dropsIt
		case method == ".doInvokeAny":
			return withholdsIt
		}
	}
	// The stack of a virtual thread that has just been resumed may lack its outer frames.
	if n := len(stack); n > 0 && stack[n-1].Function == "java.lang.Thread.run" {
		return dropsIt
	}
	return passesItOn
}

package unhandled

import (
	"regexp"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// An exception has ended a callback if a client library of ZooKeeper has called the user's code, and has then caught and logged it.
// The words above its trace differ between recipes and releases, so the frames decide.

// catcher is who has caught and logged an exception of Java.
type catcher uint8

const (
	unasked catcher = iota // its trace has shown no callback so far
	clientLibrary
	someoneElse
)

func (e Exception) ofCallback() Exception {
	e.Part = recorded.Callback
	return e
}

// endsAtCallback reports whether the outermost frame is of a client library that has called the user's code, perhaps through
// other libraries.
func endsAtCallback(stack []history.Site) bool {
	return len(stack) > 0 && frames.IsOfZooKeeperClient(stack[len(stack)-1]) && slices.ContainsFunc(stack, frames.IsUsers)
}

// javaCatcher asks who is logging, because a trace of Java has all frames of its thread, wherever it was caught. The name of the
// logger serves where another thread or process prints the log.
func javaCatcher(heading string, printer Printer) catcher {
	if namesClientLogger(heading) || printer != nil && isInClient(printer.JavaStack()) {
		return clientLibrary
	}
	return someoneElse
}

// isInClient reports whether a thread is in a client library, which has not called the user's code.
func isInClient(stack []history.Site) bool {
	i := slices.IndexFunc(stack, frames.IsOfZooKeeperClient)
	return i >= 0 && !slices.ContainsFunc(stack[:i], frames.IsUsers)
}

// clientClass matches a class of ZooKeeper or Curator that stands alone in a line. Loggers may shorten its packages to their initials.
var clientClass = regexp.MustCompile(`(?:^|[\s\[])o(?:rg)?\.a(?:pache)?\.(?:zookeeper|curator|z|c\.f(?:ramework)?)\.(?:[a-z]\w*\.)*([A-Z]\w*)(?:[\s\]:]|$)`)

func namesClientLogger(heading string) bool {
	m := clientClass.FindStringSubmatch(heading)
	return m != nil && !isThrowable.MatchString(m[1])
}

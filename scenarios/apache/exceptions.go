package apache

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/frames"
)

// entry is a record of a server's log, with the stack trace that follows it.
type entry struct {
	*history.Op // the first line
	level, text string
	thrown      *history.Op // the line of the exception, or nil
	exception   string      // its class, without the package
	place       string      // its innermost method in ZooKeeper
}

var (
	entryLine     = regexp.MustCompile(`^(INFO|WARN|ERROR) \S+ - (.*)`)
	exceptionLine = regexp.MustCompile(`^(Exception in thread ".*?" )?(?:[a-z]\w*\.)+([\w$]+(?:Exception|Error))(?::|$)`)
	forwarder     = regexp.MustCompile(`from thread : (Follower|Observer)RequestProcessor`)
)

func isOutputOf(op *history.Op, server int) bool {
	return op.Kind == history.Note && op.Client == history.ServerAsClient(server) && op.Source != history.FromSimulator
}

// hasLog reports whether the history has a record of a server's log. A server with a logger writes some at each start.
func hasLog(ops []history.Op, server int) bool {
	return slices.ContainsFunc(ops, func(op history.Op) bool { return isOutputOf(&op, server) && entryLine.MatchString(op.Name) })
}

// problems returns the warnings and errors in the log of a server.
func problems(ops []history.Op, server int) (all []entry) {
	open := false // the last of them may get more lines
	for i := range ops {
		op := &ops[i]
		if !isOutputOf(op, server) {
			continue
		}
		if m := entryLine.FindStringSubmatch(op.Name); m != nil {
			if open = m[1] != "INFO"; open {
				all = append(all, entry{Op: op, level: m[1], text: m[2]})
			}
			continue
		}
		if strings.HasPrefix(op.Name, jvmHandler) {
			all, open = append(all, entry{Op: op, level: "ERROR", text: op.Name}), true
		}
		if open {
			all[len(all)-1].add(op)
		}
	}
	return all
}

func (e *entry) add(op *history.Op) {
	if m := exceptionLine.FindStringSubmatch(op.Name); m != nil && e.thrown == nil {
		e.thrown, e.exception = op, m[2]
	} else if f, _ := frames.Parse(op.Name); e.thrown != nil && e.place == "" && isOwnMethod(f) {
		e.place = strings.TrimPrefix(f.Function, f.Package+".")
	}
}

func isOwnMethod(f frames.Frame) bool {
	return f.Loader == "" && strings.HasPrefix(f.Function, "org.apache.zookeeper.") && frames.IsPlain(f.Function)
}

const jvmHandler = "Exception in thread "

// uncaught reports whether the exception has ended a thread. ZooKeeper's threads have handlers that log it.
func (e entry) uncaught() bool {
	handlers := []string{jvmHandler, "Exception occurred from thread", "Severe unrecoverable error, from thread"}
	return e.thrown != nil && slices.ContainsFunc(handlers, func(h string) bool { return strings.HasPrefix(e.text, h) })
}

// lostLeader reports whether the thread that forwards a learner's requests has ended because the connection to the leader
// broke. That is one of the ways in which a learner begins an election, after which it has a new such thread.
func (e entry) lostLeader() bool {
	return e.exception == "SocketException" && forwarder.MatchString(e.text)
}

// programmingErrors are the exceptions that no fault justifies. A server's outermost loops catch and log them.
var programmingErrors = []string{
	"NullPointerException", "ClassCastException", "IndexOutOfBoundsException", "ArrayIndexOutOfBoundsException", "ArithmeticException",
	"ConcurrentModificationException", "NoSuchElementException", "NegativeArraySizeException", "AssertionError", "StackOverflowError",
}

// site is the exception and its place.
func (e entry) site() string { return strings.TrimSuffix(e.exception+" in "+e.place, " in ") }

// cause returns the known bug that the exception alone shows, or "".
func (e entry) cause() bug { return cmp.Or(knownExceptions[e.site()], bugInMessage(e.thrown.Name)) }

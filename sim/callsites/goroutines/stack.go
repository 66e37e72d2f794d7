package goroutines

import (
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// Stack is that of a goroutine. A Tracker makes one for each list of frames, so equal stacks are equal pointers.
type Stack struct {
	frames  []history.Site  // innermost first, with the whole paths of their files
	own     []recorded.Line // those in the user's module
	entry   history.Site    // the function that own[0] has called, if the stack shows one
	foreign []history.Site  // the frames of other modules that own[0] has called, or all of those if there is no own
}

// Stack returns the stack with these frames.
func (t *Tracker) Stack(frames []history.Site) *Stack {
	var key []byte
	for _, f := range frames {
		key = strconv.AppendInt(append(append(key, f.Function...), ':'), int64(f.Line), 10)
	}
	if s := t.stacks[string(key)]; s != nil {
		return s
	}
	s := &Stack{frames: frames}
	for i, f := range frames {
		if !t.module.has(f) {
			if len(s.own) == 0 && f.Origin == history.InLibrary && !strings.HasPrefix(f.Package, simulator) {
				s.foreign = append(s.foreign, f)
			}
			continue
		}
		if len(s.own) == 0 && i > 0 {
			s.entry = frames[i-1]
		}
		file, real := t.module.locate(f.File)
		_, function, _ := strings.Cut(plainName(f), ".")
		s.own = append(s.own, recorded.Line{File: file, Number: f.Line, Function: function})
		t.store.Locate(file, real)
	}
	t.stacks[string(key)] = s
	return s
}

// decoration is what the compiler adds to the name of a function: for a pointer receiver, type parameters and closures.
var decoration = regexp.MustCompile(`\(\*|\)|\[\.\.\.\]|(\.(func|gowrap|deferwrap)?\d+|-range\d+|-fm).*`)

// closure matches a part of a name that stands for a closure.
var closure = regexp.MustCompile(`^(func|gowrap|deferwrap)?\d+(-range\d+)*$`)

// plainName returns "zk.Conn.Get" for a closure in (*Conn).Get. If the compiler has inlined Get into another closure, the name
// begins with that one.
func plainName(f history.Site) string {
	parts := strings.Split(f.Name(), ".")
	for i := len(parts) - 1; i > 1; i-- {
		if closure.MatchString(parts[i-1]) && !closure.MatchString(parts[i]) {
			parts = slices.Delete(parts, 1, i)
			break
		}
	}
	return decoration.ReplaceAllString(strings.Join(parts, "."), "")
}

// method returns the last part of the name of a function.
func method(function string) string { return function[strings.LastIndexByte(function, '.')+1:] }

// library returns the package in which the goroutine began.
func (s *Stack) library() string {
	if len(s.frames) == 0 {
		return ""
	}
	return s.frames[len(s.frames)-1].Package
}

// writtenBy returns the user's lines in the stack of a write to a socket, without those that only wrap the connection.
func (s *Stack) writtenBy() []recorded.Line {
	lines := s.own
	for len(lines) > 0 && method(lines[0].Function) == "Write" {
		lines = lines[1:]
	}
	return lines
}

// accepts reports whether the goroutine waits for connections, as that of any server does.
func (s *Stack) accepts() bool {
	return slices.ContainsFunc(s.frames, func(f history.Site) bool {
		return (f.Origin == history.InSimulator || f.Package == "net") && method(f.Function) == "Accept"
	})
}

// handlesCall reports whether a server's library has started the goroutine for a call, after which it is meant to end.
func (s *Stack) handlesCall() bool {
	return s.library() == "net/http" || s.library() == "google.golang.org/grpc"
}

// logs reports whether the user's code has called a logger, and not another library that logs.
func (s *Stack) logs() bool {
	pkg := path.Base(s.entry.Package)
	return s.entry.Origin == history.InSimulator || strings.Contains(pkg, "log") || pkg == "zap" || pkg == "fmt"
}

// Printing returns the user's lines of a goroutine that prints, and whether they have called the logger themselves.
func (s *Stack) Printing() (lines []recorded.Line, logs bool) { return s.own, s.logs() }

// awaitsReply reports whether the goroutine has called a library from outside, and is blocked in it for another reason than
// to receive from a stream.
func (s *Stack) awaitsReply(library string) bool {
	if name := method(s.entry.Function); strings.HasPrefix(name, "Recv") || strings.HasPrefix(name, "Read") {
		return false
	}
	inside := false
	for _, f := range s.frames {
		switch {
		case f.Package == library:
			inside = true
		case f.Origin != history.InStandard:
			return inside
		}
	}
	return false
}

// sharedLines returns the innermost lines of the user's that all stacks have.
func sharedLines(callers []*goroutine) (shared []recorded.Line) {
	for i, c := range callers {
		if i == 0 {
			shared = c.Stack.own
		}
		n := 0
		for n < min(len(shared), len(c.Stack.own)) && shared[n] == c.Stack.own[n] {
			n++
		}
		shared = shared[:n]
	}
	return shared
}

package frames

import (
	"path"
	"regexp"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/history"
)

// Format is the way in which a frame was printed.
type Format uint8

// The formats.
const (
	JavaTrace       Format = iota + 1 // in an exception or a thread dump, innermost first
	PythonTraceback                   // innermost last
	PythonDump                        // by the fault handler, innermost first
)

// Frame is a printed frame.
type Frame struct {
	history.Site
	Format Format
	// Loader is what Java prints before the class, such as "java.base/" or "app//".
	Loader string
	// Module is the one that a thread dump of Java names before the file.
	Module string
}

var (
	// A hidden class has a slash and a number in its name. Node.js has a blank before the parenthesis.
	javaFrame   = regexp.MustCompile(`^\s+at ((?:[^\s(/]*/)*?)([^(/]*(?:/\d[^(/]*)?[^(/\s])\((?:([\w.]+)@[^/]*/)?([^:)]*):?(\d*)`)
	pythonFrame = regexp.MustCompile(`^  File "(.*)", line (\d+)(,?) in (.*)`)
)

// Parse reports whether a line of output is a frame of Java or Python.
func Parse(line string) (f Frame, ok bool) {
	if line == "" || line[0] != ' ' && line[0] != '\t' {
		return f, false
	}
	if m := pythonFrame.FindStringSubmatch(line); m != nil {
		f = Frame{Site: Python(m[4], m[1], number(m[2])), Format: PythonTraceback}
		if m[3] == "" {
			f.Format = PythonDump
		}
		return f, true
	}
	m := javaFrame.FindStringSubmatch(line)
	if m == nil {
		return f, false
	}
	f = Frame{Site: Java(m[2], m[4], number(m[5])), Format: JavaTrace, Loader: m[1], Module: m[3]}
	if isOfJDK(f.Loader) || isOfJDK(f.Module) {
		f.Origin = history.InStandard
	}
	return f, true
}

var plainMethod = regexp.MustCompile(`^([\w.]+/)?[\w.$<>]+$`)

// IsPlain reports whether a method of Java, with its loader, can be the place in a signature. That of a hidden class cannot.
func IsPlain(method string) bool { return plainMethod.MatchString(method) }

// number is 0 for a frame without a line.
func number(digits string) int {
	n, _ := strconv.Atoi(digits)
	return n
}

// Java returns the frame of a method such as "org.example.Gate.pass". Its File is the path below a source root.
func Java(method, file string, line int) history.Site {
	class := method[:max(0, strings.LastIndexByte(method, '.'))]
	pkg := class[:max(0, strings.LastIndexByte(class, '.'))]
	return history.Site{
		Function: method, File: path.Join(strings.ReplaceAll(pkg, ".", "/"), file), Line: line, Package: pkg, Origin: javaOrigin(pkg + "."),
	}
}

// Python returns the frame of a function. Its File is the path that the program knows.
func Python(function, file string, line int) history.Site {
	return history.Site{Function: function, File: file, Line: line, Origin: pythonOrigin(file)}
}

// Name is how a signature names the frame's function: "org.example.Gate.pass" or "gate.py:wait".
func (f Frame) Name() string {
	if f.Format == JavaTrace {
		return f.Function
	}
	return path.Base(f.File) + ":" + f.Function
}

package lines

import (
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/frames"
)

// Dump reads the stacks that Python, Java or Go prints on request. Of Go it keeps only the main goroutine.
type Dump struct {
	// OfTests prefers the goroutine of a running Go test, for which the main one only waits.
	OfTests bool
	other   *Dump // reads a goroutine that may be a test's
	test    []history.Site

	threads    []*Thread
	main, open *Thread // open is the one whose frames come next
	function   string  // Go prints it on the line before the file
}

// Thread is a thread of a Dump.
type Thread struct {
	Name       string         // only Java prints it
	Stack      []history.Site // innermost call first
	Deadlocked bool           // the JVM has found it in a deadlock

	first  bool // see IsFirst
	format frames.Format
}

// maxDepth bounds the frames that are kept of a deep recursion.
const maxDepth = 100

var (
	// Python does not name its threads, but prints the main one last.
	mainHeader     = regexp.MustCompile(`^(?:(?:Current t|T)hread 0x\w+ .*\(most recent call first\):|goroutine 1 .*\]( \{.*\})?:$)`)
	javaHeader     = regexp.MustCompile(`^"(.*)" #(\d+) `)
	deadlockHeader = regexp.MustCompile(`^"(.*)":$`)
	goHeader       = regexp.MustCompile(`^goroutine \d+ .*\]( \{.*\})?:$`)
	goFunction     = regexp.MustCompile(`^(\S+)\(.*\)$`)
	goFile         = regexp.MustCompile(`^\t(.*):(\d+)`)
)

// Read takes the next line of standard output or error.
func (d *Dump) Read(line string) {
	if d.OfTests {
		d.lookForTest(line)
	}
	if m := javaHeader.FindStringSubmatch(line); m != nil {
		d.begin(&Thread{Name: m[1], first: m[2] == "1"}, m[1] == "main" && (m[2] == "1" || d.main == nil))
	} else if m := deadlockHeader.FindStringSubmatch(line); m != nil {
		d.begin(&Thread{Name: m[1], Deadlocked: true}, false)
	} else if mainHeader.MatchString(line) {
		d.begin(&Thread{first: true}, true)
	} else if line == "" {
		d.open = nil
	} else if d.open != nil && len(d.open.Stack) < maxDepth {
		d.readFrame(line)
	}
}

func (d *Dump) begin(t *Thread, isMain bool) {
	d.threads, d.open, d.function = append(d.threads, t), t, ""
	if isMain {
		d.main = t
	}
}

func (d *Dump) lookForTest(line string) {
	switch {
	case goHeader.MatchString(line):
		d.other = &Dump{}
		d.other.begin(&Thread{}, true)
	case d.other == nil || d.test != nil:
	case strings.HasPrefix(line, "testing.(*T).Run("), strings.HasPrefix(line, "testing.(*T).Parallel("): // it waits for other tests
		d.other = nil
	case strings.HasPrefix(line, "testing.tRunner("):
		d.test = d.other.main.Stack
	default:
		d.other.Read(line)
	}
}

func (d *Dump) readFrame(line string) {
	t := d.open
	if f, ok := frames.Parse(line); ok && f.Format != frames.PythonTraceback {
		t.Stack, t.format = append(t.Stack, f.Site), f.Format
	} else if m := goFunction.FindStringSubmatch(line); m != nil {
		d.function = m[1]
	} else if m := goFile.FindStringSubmatch(line); m != nil && d.function != "" {
		s := history.Site{Function: d.function, File: m[1]}
		s.Line, _ = strconv.Atoi(m[2])
		if isStandardGo(d.function) && !strings.HasSuffix(m[1], "_test.go") {
			s.Origin = history.InStandard
		}
		t.Stack, d.function = append(t.Stack, s), ""
	}
}

// isStandardGo goes by the import path, whose first element has a dot in a published module.
func isStandardGo(function string) bool {
	first, _, nested := strings.Cut(function, "/")
	if nested {
		return !strings.Contains(first, ".")
	}
	return !strings.HasPrefix(function, "main.")
}

// Main returns the main thread, or nil if its stack was not printed.
func (d *Dump) Main() *Thread {
	switch {
	case d.test != nil:
		return &Thread{Stack: d.test, first: true}
	case d.main == nil || d.main.Stack == nil:
		return nil
	}
	return d.main
}

// Deadlock returns the threads that the JVM has found in a deadlock.
func (d *Dump) Deadlock() (all []*Thread) {
	for _, t := range d.threads {
		if t.Deadlocked && t.Stack != nil {
			all = append(all, t)
		}
	}
	return all
}

// maxOthers bounds the groups of threads that are kept beside the main one.
const maxOthers = 4

// Groups returns the threads that matter: those of a deadlock, the main one, and others in the user's code. The last are
// grouped by their stacks.
func (d *Dump) Groups() (all []history.Group) {
	deadlock, main := d.Deadlock(), d.Main()
	for _, t := range deadlock[:min(len(deadlock), maxOthers)] {
		all = append(all, history.Group{Count: 1, Thread: t.Name, State: frames.Deadlock, Stack: t.shownStack()})
	}
	isShown := func(t *Thread) bool {
		return slices.ContainsFunc(deadlock, func(o *Thread) bool { return o.Name == t.Name && slices.Equal(o.Stack, t.Stack) })
	}
	if main != nil && !isShown(main) {
		all = append(all, history.Group{Count: 1, Main: true, Stack: main.shownStack()})
	}
	var others []history.Group
	for _, t := range d.threads {
		if t == d.main || t.format == 0 || t.Caller() == "" || isShown(t) {
			continue
		}
		stack := t.shownStack()
		if i := slices.IndexFunc(others, func(g history.Group) bool { return slices.Equal(g.Stack, stack) }); i >= 0 {
			others[i].Count++
		} else {
			others = append(others, history.Group{Count: 1, Thread: t.Name, Stack: stack})
		}
	}
	return append(all, others[:min(len(others), maxOthers)]...)
}

// shownStack has no directories, which differ between machines. If no frame is the user's, those of libraries take their place.
func (t *Thread) shownStack() []history.Site {
	stack := slices.DeleteFunc(slices.Clone(t.Stack), isGenerated)
	hasUsers := slices.ContainsFunc(stack, frames.IsUsers)
	for i := range stack {
		stack[i].File = path.Base(stack[i].File)
		if stack[i].Origin == frames.InDependency && !hasUsers {
			stack[i].Origin = history.InLibrary
		}
	}
	return stack
}

// OutsideRuntime returns the calls in the program and its libraries.
func (t *Thread) OutsideRuntime() []history.Site {
	return slices.DeleteFunc(slices.Clone(t.Stack), func(s history.Site) bool { return s.Origin == history.InStandard })
}

// Place returns the innermost call outside the runtime, or else the innermost of all, as signatures name it.
func (t *Thread) Place() string {
	top := append(t.OutsideRuntime(), t.Stack...)[0]
	return path.Base(top.File) + ":" + top.Name()
}

// IsFirst reports whether the runtime lists the thread as its first. JDK 25 gives its main thread another number.
func (t *Thread) IsFirst() bool { return t.first }

// Caller returns the innermost function of the user's in a stack of Java or Python, or "".
func (t *Thread) Caller() string { return callerIn(t.Stack, t.format) }

// isGenerated reports whether a frame is of a class that Java makes for a lambda. It has no source, and its name varies.
func isGenerated(s history.Site) bool { return strings.Contains(s.Function, "$$Lambda") }

func callerIn(stack []history.Site, format frames.Format) string {
	i := slices.IndexFunc(stack, func(s history.Site) bool { return frames.IsUsers(s) && !isGenerated(s) })
	if i < 0 || format == 0 {
		return ""
	}
	return frames.Frame{Site: stack[i], Format: format}.Name()
}

package processes

import (
	"cmp"
	"path"
	"regexp"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/sim/callsites"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/cpython"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/hotspot"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/remote"
)

var runtimeName = regexp.MustCompile(`^(java|(python|pypy)[\d.]*[dt]?)$`)

// IsReadable reports whether an executable is the launcher of Java or Python.
func IsReadable(executable string) bool { return runtimeName.MatchString(path.Base(executable)) }

// Thread is a thread that is stopped in a system call, as are all others of its process.
type Thread struct {
	remote.Thread
	Memory remote.Target
	Maps   func() []byte // returns the content of /proc/PID/maps
	Auxv   func() []byte // the same for /proc/PID/auxv
}

// runtime is what both readers can do.
type runtime interface {
	Stack(remote.Thread) []remote.Frame
	Argument(f remote.Frame, i int) uint64
	ClassOf(object uint64) uint64
}

// libraries follows the client libraries of one language.
type libraries interface {
	// stopped is called for each system call.
	stopped(t remote.Thread, mayWake bool)
	// writes returns the call site of the request that a thread is writing.
	writes(t remote.Thread, r request) callsites.Site
}

// Process is one execution of a readable program.
type Process struct {
	*Guest
	name      string // of its executable
	isJava    bool
	golang    *goProgram             // nil for Java and Python
	unread    recorded.UnreadRuntime // see noteVisit
	stubs     *hotspot.Stubs
	memory    remote.Memory
	runtime   runtime // nil until the process has loaded it
	libraries libraries
	attempts  int // to find it
	origins   objects
	asleep    map[int]int // by thread: the index of its latest sleep, if it has done nothing since
	printed   printedLine
}

// Process begins one. Stubs is shared by the processes of a host.
func (g *Guest) Process(executable string, stubs *hotspot.Stubs) *Process {
	name := path.Base(executable)
	return &Process{Guest: g, name: name, isJava: name == "java", stubs: stubs, origins: objects{}, asleep: map[int]int{}}
}

// maxAttempts bounds the searches for the runtime. A launcher may print or wait before it has loaded that.
const maxAttempts = 8

// visit calls read if the process has a known runtime, and notes what goes wrong.
func (p *Process) visit(t Thread, read func()) {
	if p.runtime == nil && p.attempts == maxAttempts {
		return
	}
	err := p.memory.Visit(t.Memory, func() {
		if p.runtime == nil {
			p.attempts++
			p.attach(string(t.Maps()))
		}
		read()
	})
	p.noteVisit(t, err)
}

// noteVisit keeps a JVM's failure until some stack has been read, because most visits need little of its layout.
func (p *Process) noteVisit(t Thread, err error) {
	if !p.isJava || p.hasLines {
		p.unread = recorded.UnreadRuntime{}
	}
	if err == nil {
		return
	}
	p.problem = cmp.Or(p.problem, err.Error())
	if !p.isJava {
		p.unread = recorded.UnreadRuntime{Name: p.name, Reason: err.Error()}
	} else if p.unread.Name == "" {
		p.unread = UnreadJVM(t, err)
	}
}

func (p *Process) attach(maps string) {
	if p.isJava {
		vm := hotspot.Attach(&p.memory, maps)
		if vm == nil {
			remote.Fail("its JVM is not HotSpot")
		}
		p.runtime, p.libraries = vm, &java{Process: p, vm: vm, queued: objects{}, failed: objects{}}
	} else {
		python := cpython.Attach(&p.memory, maps)
		p.runtime, p.libraries = python, &kazoo{Process: p, python: python, queued: map[uint64]callsites.Site{}, closures: map[string][]recorded.Line{}}
	}
	p.problem, p.unread = "", recorded.UnreadRuntime{}
}

// Stopped takes a system call before it is handled. MayWake says that it starts a thread, or can end the wait of one.
func (p *Process) Stopped(t Thread, mayWake bool) {
	if p.golang != nil {
		p.matchRequests()
		return
	}
	if mayWake {
		delete(p.asleep, t.ID)
	}
	if p.runtime != nil || mayWake {
		p.visit(t, func() { p.libraries.stopped(t.Thread, mayWake) })
	}
}

// Probed takes the call of a probe.
func (p *Process) Probed(t Thread, pushed uint64) {
	delete(p.asleep, t.ID)
	if j, ok := p.libraries.(*java); ok {
		p.visit(t, func() { j.probed(j.vm.ProbedStack(pushed)) })
	}
}

// printedLine is the latest line of output whose stack was read.
type printedLine struct {
	thread int
	step   *Step
}

// Prints takes a thread that is about to complete a line of output. It returns nil if that is not in the user's code.
// The frames of a printed stack trace share the call site of their heading, because a program that retries can print millions.
func (p *Process) Prints(t Thread, line string) *Step {
	delete(p.asleep, t.ID)
	if continuesTrace := p.isJava && p.printed.thread == t.ID && strings.HasPrefix(line, "\tat "); !continuesTrace {
		p.printed = printedLine{t.ID, p.readStep(t)}
	}
	if p.printed.step == nil {
		return nil
	}
	s := *p.printed.step
	s.ops, s.facts = len(p.log.Ops), len(p.log.Facts)
	return &s
}

func (p *Process) readStep(t Thread) (s *Step) {
	if p.golang != nil {
		return p.goStep(t)
	}
	p.visit(t, func() {
		stack := sitesOf(p.runtime.Stack(t.Thread))
		if lines := p.userLines(stack); lines != nil {
			s = &Step{guest: p.Guest, lines: lines, logged: isLogger(p.called(stack)), callers: p.callingLines(stack)}
		}
	})
	return s
}

// isLogger takes the function that the user's code has called. Python's print has no frame.
func isLogger(called history.Site) bool {
	name := strings.ToLower(cmp.Or(called.Package, path.Base(path.Dir(called.File))))
	return called.Function == "" || called.Origin == history.InSimulator || name == "java.io" || strings.Contains(name, "log") || strings.Contains(name, "slf4j")
}

func sitesOf(stack []remote.Frame) []history.Site {
	all := make([]history.Site, len(stack))
	for i, f := range stack {
		all[i] = f.Site
	}
	return all
}

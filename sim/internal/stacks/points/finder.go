package points

import (
	"cmp"
	"path"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/sim/callsites/processes"
	"github.com/zoobreak/zoobreak/sim/host/delays"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/cpython"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/hotspot"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/remote"
)

// Finder finds the points of one process.
type Finder struct {
	// Problem is the first reason why a JVM lacks some or all of the points in its code, or nil.
	Problem error
	// UnreadPython is set as long as no stack of a Python has been read.
	UnreadPython recorded.UnreadRuntime

	memory remote.Memory
	vm     *hotspot.VM          // nil unless it is a JVM that can be read
	python *cpython.Interpreter // likewise

	hasStacks    bool
	failedStacks int // before the first that could be read

	runsJava, isHooked bool
	// starting says that the JVM's program has yet to start a thread or to wait. It has no rival until then, and would only use up
	// the time for delays.
	starting bool

	scope        Scope
	known        *archived
	functions    map[history.Site]function
	classes      map[string]bool // see hasPoints
	methods      map[uint64]*hotspot.Code
	instructions map[[2]uint64]Point // by method and address
}

// Point is a point with what a thread does there. One without a weight is none.
type Point struct {
	delays.Point
	action  recorded.Action
	subject string
}

type function struct {
	name   string
	weight delays.Weight
	own    bool
}

func (in function) point(action recorded.Action, subject string) Point {
	return Point{delays.Point{Name: delays.Name(in.name, action, subject), Weight: in.weight, Own: in.own}, action, subject}
}

// New takes a process that has several threads, and so has loaded its runtime.
func New(executable string, t processes.Thread, scope Scope) *Finder {
	f := &Finder{classes: map[string]bool{}, methods: map[uint64]*hotspot.Code{}, instructions: map[[2]uint64]Point{}}
	f.scope, f.functions = scope, map[history.Site]function{}
	if path.Base(executable) == "java" {
		f.Problem = f.memory.Visit(t.Memory, func() {
			f.vm = hotspot.Attach(&f.memory, string(t.Maps()))
			if f.vm == nil {
				remote.Fail("its JVM is not HotSpot")
			}
			f.starting = !scope.ByNames && f.vm.IsStarting()
		})
	} else if processes.IsReadable(executable) {
		f.attachPython(executable, t)
	}
	return f
}

// lastPythonOfOldPlans is the minor version up to which Scope.NewPythonsUnread changes nothing.
const lastPythonOfOldPlans = 14

func (f *Finder) attachPython(executable string, t processes.Thread) {
	err := f.memory.Visit(t.Memory, func() {
		python := cpython.Attach(&f.memory, string(t.Maps()))
		if !f.scope.NewPythonsUnread || python.Minor() <= lastPythonOfOldPlans {
			f.python = python
			python.Check()
		}
	})
	if err != nil {
		f.UnreadPython = recorded.UnreadRuntime{Name: path.Base(executable), Reason: err.Error()}
	}
}

// try reads what only gives better names.
func (f *Finder) try(t processes.Thread, read func()) { _ = f.memory.Visit(t.Memory, read) }

// byName has what follows from the name of a function, which each run needs again.
var byName remote.Memo[history.Site, function]

func (f *Finder) functionOf(s history.Site) function {
	s.Line = 0
	in, known := f.functions[s]
	if !known {
		in = byName.Get(s, func() function { return function{name: processes.ShortName(s), weight: weightOf(s)} })
		in.weight, in.own = f.scope.weigh(s, f.vm != nil, in.weight)
		f.functions[s] = in
	}
	return in
}

// IsPython reports whether the process is a CPython that can be read.
func (f *Finder) IsPython() bool { return f.python != nil }

// IsInternal reports whether a futex is one of the runtime's, at which a delay would stop all threads.
func (f *Finder) IsInternal(futex uint64) bool { return f.python != nil && f.python.IsOwnLock(futex) }

// AtWakeUp returns the point of a thread whose call has ended. It has the thread's name unless a function is known.
func (f *Finder) AtWakeUp(t processes.Thread, thread string, action recorded.Action) Point {
	var stack []remote.Frame
	err := f.memory.Visit(t.Memory, func() {
		if f.vm != nil {
			stack = f.vm.StackUntil(t.Thread, func(in remote.Frame) bool { return isOfProgram(in.Site) })
		} else if f.python != nil {
			stack = f.python.Functions(t.Thread)
		}
	})
	f.noteStack(stack, err)
	if f.vm != nil && len(stack) == 0 { // one of the JVM's own
		return Point{}
	}
	i := f.heaviest(stack)
	if i < 0 && f.starting {
		return Point{}
	}
	f.runsJava, f.starting = f.vm != nil, false
	if i < 0 {
		return function{name: thread, weight: delays.OfRecipe}.point(action, "")
	}
	called := ""
	if i > 0 {
		called = f.functionOf(stack[i-1].Site).name
	}
	return f.functionOf(stack[i].Site).point(action, called)
}

// noteStack finds out whether no stack of the process can be read. A few may fail while a JVM starts.
func (f *Finder) noteStack(stack []remote.Frame, err error) {
	const tolerated = 3
	if len(stack) > 0 {
		f.hasStacks, f.UnreadPython = true, recorded.UnreadRuntime{}
	}
	if err != nil && f.vm != nil && !f.hasStacks {
		f.failedStacks++
		if f.failedStacks > tolerated {
			f.Problem = cmp.Or(f.Problem, err)
		}
	}
}

// heaviest returns the index of the program's innermost frame of the greatest weight, or -1.
func (f *Finder) heaviest(stack []remote.Frame) int {
	best := -1
	for i, in := range stack {
		if isOfProgram(in.Site) && (best < 0 || f.functionOf(in.Site).weight > f.functionOf(stack[best].Site).weight) {
			best = i
		}
	}
	return best
}

// Hook gives a JVM the points in its code, once a wake-up has shown that it runs any. Allocate maps executable memory.
// Matters reports whether the run needs the visits of a point.
func (f *Finder) Hook(t processes.Thread, allocate func(address, size uint64) bool, matters func(delays.Point) bool) {
	if !f.runsJava || f.isHooked {
		return
	}
	f.isHooked = true
	f.Problem = f.memory.Visit(t.Memory, func() {
		if !allocate(hotspot.HookAddress, hotspot.HookSize) {
			remote.Fail("it cannot reserve 4 GiB of addresses")
		}
		f.vm.Hook()
		f.vm.SilenceAtStart(f.idleCode(matters))
	})
}

var actions = [...]recorded.Action{
	hotspot.GetField: recorded.Reads, hotspot.PutField: recorded.Writes, hotspot.Invoke: recorded.Calls, hotspot.EnterMonitor: recorded.Enters,
}

// AtHook returns the point of a thread that has stopped in a hook.
func (f *Finder) AtHook(t processes.Thread, s hotspot.Stop) Point {
	key := [2]uint64{s.Method, s.Instruction}
	p, known := f.instructions[key]
	if !known {
		f.Problem = cmp.Or(f.Problem, f.memory.Visit(t.Memory, func() { p = f.decodeOnce(s) }))
		f.instructions[key] = p
	}
	return p
}

func (f *Finder) decode(s hotspot.Stop) decoded {
	code := f.methods[s.Method]
	if code == nil || !code.Has(s.Instruction) {
		code = f.vm.CodeOf(s.Method)
		f.methods[s.Method] = code
	}
	method := f.functionOf(code.Site)
	if method.weight == 0 {
		f.vm.Silence(code.Range())
		return decoded{code: code.Range()}
	}
	return decoded{f.pointOf(f.vm.Decode(code, s.Instruction), method), hotspot.Range{Start: s.Instruction, Size: 1}}
}

func (f *Finder) pointOf(in hotspot.Instruction, method function) Point {
	method.weight = f.weigh(in, method.weight)
	if method.weight == 0 {
		return Point{}
	}
	if in.Operation == hotspot.Invoke {
		in.Name = in.Class[strings.LastIndexAny(in.Class, ".$")+1:] + "." + in.Name
	}
	return method.point(actions[in.Operation], in.Name)
}

// Describe says where a thread is. Stop is nil at a wake-up. The name is for a thread that its runtime has none for.
func (f *Finder) Describe(t processes.Thread, name string, p Point, stop *hotspot.Stop) recorded.Thread {
	d := recorded.Thread{Name: name, Action: p.action, Subject: p.subject}
	f.try(t, func() {
		if stop != nil {
			d.Lines = f.linesOf(f.vm.StackAt(*stop))
		} else {
			d.Lines = f.linesOf(f.stack(t))
		}
		if f.vm != nil {
			d.Name = cmp.Or(f.vm.ThreadName(t.ID), name)
		}
	})
	return d
}

func (f *Finder) stack(t processes.Thread) []remote.Frame {
	switch {
	case f.vm != nil:
		return f.vm.Stack(t.Thread)
	case f.python != nil:
		return f.python.Stack(t.Thread)
	}
	return nil
}

// linesOf returns the value of recorded.Thread.Lines: each frame that is closer to the user than those that it has called.
func (f *Finder) linesOf(stack []remote.Frame) (lines []recorded.Line) {
	var weight delays.Weight
	for _, frame := range stack {
		if in := f.functionOf(frame.Site); in.weight > weight && !strings.Contains(frame.Function, ".access$") {
			lines, weight = append(lines, recorded.Line{File: path.Base(frame.File), Number: frame.Line, Function: in.name}), in.weight
		}
	}
	return lines
}

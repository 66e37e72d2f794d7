package processes

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/sim/callsites"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/cpython"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/remote"
	"github.com/zoobreak/zoobreak/wire"
)

// kazoo follows the client of that name. It needs no probe, because it wakes its connection with a write for each request.
type kazoo struct {
	*Process
	python   *cpython.Interpreter
	queued   map[uint64]callsites.Site // by request
	stopping callsites.Site            // of the latest call that closes a session
	// closures has the lines from which each nested function of a recipe was called. They are nil if there were several.
	closures map[string][]recorded.Line
}

// isKazoo reports whether a frame is of a method in one of its files. Before Python 3.11 a frame does not name the class.
func isKazoo(f remote.Frame, file, method string) bool {
	return strings.HasSuffix(f.File, "kazoo/"+file) && methodOf(f) == method
}

func methodOf(f remote.Frame) string { return f.Function[strings.LastIndexByte(f.Function, '.')+1:] }

// isMethod is false for a nested function, if the version says so.
func isMethod(f remote.Frame) bool { return !strings.Contains(f.Function, "<locals>") }

func (k *kazoo) stopped(t remote.Thread, mayWake bool) {
	if !mayWake {
		return
	}
	stack := k.runtime.Stack(t)
	if !slices.ContainsFunc(stack, func(f remote.Frame) bool { return strings.Contains(f.File, "kazoo/") }) {
		return
	}
	site, library := k.siteOf(stack, k.carriers)
	site = k.followClosure(site, library)
	var resultClass uint64
	for _, f := range library {
		if isKazoo(f, "client.py", "_call") { // its arguments are the client, the request and the result
			k.queued[k.runtime.Argument(f, 1)] = site
			resultClass = k.runtime.ClassOf(k.runtime.Argument(f, 2))
		}
		if isKazoo(f, "client.py", "stop") {
			k.stopping = site
		}
		if strings.Contains(f.File, "kazoo/recipe/") && site.Lines != nil && isMethod(f) {
			k.pass(site, k.runtime.Argument(f, 0))
		}
		if resultClass != 0 && strings.HasSuffix(f.File, "kazoo/client.py") {
			k.passToResults(site, f, resultClass)
		}
	}
}

// followClosure gives a watcher that is nested in a recipe's method the line that called that method. Its receiver only knows
// the latest call of any method.
func (k *kazoo) followClosure(site callsites.Site, library []remote.Frame) callsites.Site {
	for _, f := range library {
		if isMethod(f) || !strings.Contains(f.File, "kazoo/recipe/") {
			continue
		}
		switch lines, known := k.closures[f.Function]; {
		case site.Inherited && lines != nil:
			site.Lines = lines
		case site.Inherited:
		case !known:
			k.closures[f.Function] = site.Lines
		case !slices.Equal(lines, site.Lines):
			k.closures[f.Function] = nil
		}
	}
	return site
}

// carriers returns a receiver, or the result that a callback gets, which may follow a path. A function that is nested in the
// method of a recipe has the receiver among its other variables.
func (k *kazoo) carriers(f remote.Frame) (all []uint64) {
	n := 0
	if strings.Contains(f.File, "kazoo/recipe/") {
		n = f.Slots
	} else if strings.Contains(f.File, "kazoo/") {
		n = 2
	}
	for i := range n {
		all = append(all, k.runtime.Argument(f, i))
	}
	return all
}

// passToResults reaches every result that a frame knows, because a call such as ensure_path is a chain of them.
func (k *kazoo) passToResults(site callsites.Site, f remote.Frame, class uint64) {
	for i := range f.Slots {
		if variable := k.runtime.Argument(f, i); k.runtime.ClassOf(variable) == class {
			k.pass(site, variable)
		}
	}
}

// writes falls back on the writer's own stack, for a client that has no thread for its connection.
func (k *kazoo) writes(t remote.Thread, r request) callsites.Site {
	if r.op == wire.OpCloseSession && k.stopping.Lines != nil {
		return k.stopping
	}
	stack := k.runtime.Stack(t)
	if len(stack) == 0 {
		k.python.Check()
	}
	for _, f := range stack {
		if isKazoo(f, "protocol/connection.py", "_submit") {
			request := k.runtime.Argument(f, 1)
			site := k.queued[request]
			delete(k.queued, request)
			return site
		}
	}
	return callsites.Site{Lines: k.userLines(sitesOf(stack))}
}

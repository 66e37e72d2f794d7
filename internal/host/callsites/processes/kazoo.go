package processes

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/internal/host/callsites"
	"github.com/zoobreak/zoobreak/internal/host/callsites/remote"
)

// kazoo follows the client of that name. It needs no probe, because it wakes its connection with a write for each request.
type kazoo struct {
	*Process
	queued map[uint64]callsites.Site // by request
}

// isKazoo reports whether a frame is of a method in one of its files. Before Python 3.11 a frame does not name the class.
func isKazoo(f remote.Frame, file, method string) bool {
	return strings.HasSuffix(f.File, "kazoo/"+file) && methodOf(f) == method
}

func methodOf(f remote.Frame) string { return f.Function[strings.LastIndexByte(f.Function, '.')+1:] }

func (k *kazoo) stopped(t remote.Thread, mayWake bool) {
	if !mayWake {
		return
	}
	stack := k.runtime.Stack(t)
	if !slices.ContainsFunc(stack, func(f remote.Frame) bool { return strings.Contains(f.File, "kazoo/") }) {
		return
	}
	site, library := k.siteOf(stack, k.carriers)
	var resultClass uint64
	for _, f := range library {
		if isKazoo(f, "client.py", "_call") { // its arguments are the client, the request and the result
			k.queued[k.runtime.Argument(f, 1)] = site
			resultClass = k.runtime.ClassOf(k.runtime.Argument(f, 2))
		}
		if strings.Contains(f.File, "kazoo/recipe/") && site.Lines != nil {
			k.pass(site, k.runtime.Argument(f, 0))
		}
		if resultClass != 0 && strings.HasSuffix(f.File, "kazoo/client.py") {
			k.passToResults(site, f, resultClass)
		}
	}
}

// carriers returns a receiver, or the result that a callback gets, which may follow a path.
func (k *kazoo) carriers(f remote.Frame) []uint64 {
	if !strings.Contains(f.File, "kazoo/") {
		return nil
	}
	return []uint64{k.runtime.Argument(f, 0), k.runtime.Argument(f, 1)}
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
func (k *kazoo) writes(t remote.Thread, _ request) callsites.Site {
	stack := k.runtime.Stack(t)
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

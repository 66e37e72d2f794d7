package memwatch

import (
	"errors"
	"runtime"
	"runtime/debug"
	"slices"
	"unsafe"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Roots say what to watch.
type Roots struct {
	Programs []unsafe.Pointer // see Closure
	// Tests are the values of testing.T, and Unwatched other things that every run changes. Nothing is watched through either.
	Tests, Unwatched []unsafe.Pointer
	Module           string // the user's; empty leaves out all package variables but those of test files
	Package          string // under test
	TestFiles        []string
}

// Closure returns the captured variables of a function, which must be a value of a function type.
func Closure[F any](f F) unsafe.Pointer { return *(*unsafe.Pointer)(unsafe.Pointer(&f)) }

// Watch has a copy of the watched memory.
type Watch struct {
	captured           []copied
	ofTests, variables []copiedVariable
	reachesTest        bool
}

type copiedVariable struct {
	name  string
	parts []copied
}

// largestHeap bounds the time and the memory that each worker spends on its dump.
const largestHeap = 128 << 20

// Start copies the memory. No run may have begun.
func Start(r Roots) (*Watch, error) {
	runtime.GC() // it also closes the block that tiny allocations share, so that no later one looks like a change
	defer debug.SetGCPercent(debug.SetGCPercent(-1))
	var used runtime.MemStats
	if runtime.ReadMemStats(&used); used.HeapAlloc > largestHeap {
		return nil, errors.New("the test holds too much memory")
	}
	d, err := takeDump()
	if err != nil {
		return nil, err
	}
	s := readStatics(d, r)
	g := newGraph(d, s, r)
	w := &Watch{}
	for _, program := range r.Programs {
		w.captured = append(w.captured, copyOf(g.claim(g.at(uintptr(program))))...)
	}
	sorting.Stable(s.variables, func(a, b variable) int { return rankOf(a, d) - rankOf(b, d) })
	for _, v := range s.variables {
		switch c := (copiedVariable{v.name, copyOf(g.claim(v.object))}); {
		case v.isTests:
			w.ofTests = append(w.ofTests, c)
		case v.holdsStandIn(d):
			w.captured = append(w.captured, c.parts...)
		default:
			w.variables = append(w.variables, c)
		}
	}
	w.reachesTest = g.reachesTest
	return w, nil
}

// rankOf puts first what the test shares on purpose, because an object belongs to the first root that reaches it.
func rankOf(v variable, d *dump) int {
	if v.isTests || v.holdsStandIn(d) {
		return 0
	}
	return 1
}

// Changes compares the memory with the copy.
func (w *Watch) Changes() outcome.Memory {
	return outcome.Memory{
		Captured: slices.ContainsFunc(w.captured, copied.differs), OfTests: changedOf(w.ofTests), Variables: changedOf(w.variables),
		ReachesTest: w.reachesTest,
	}
}

func changedOf(all []copiedVariable) (names []string) {
	for _, v := range all {
		if slices.ContainsFunc(v.parts, copied.differs) {
			names = append(names, v.name)
		}
	}
	sorting.Values(names)
	return names
}

// Reset restores the package variables outside test files. A program that is using one may break, so it is for control runs.
func (w *Watch) Reset() {
	for _, v := range w.variables {
		for _, part := range v.parts {
			if part.differs() {
				part.restore()
			}
		}
	}
}

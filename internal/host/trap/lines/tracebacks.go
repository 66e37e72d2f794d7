package lines

import (
	"strings"

	"github.com/zoobreak/zoobreak/history"
)

// Traceback is an exception that Python has printed. The text does not say whether the program caught it.
type Traceback struct {
	Failure history.ProcessFailure
	Number  int // what Reader.Exceptions returned after it
	// ReachedTop says that it has left every function of the main thread. If not, it cannot have ended that thread.
	ReachedTop bool
	// OfExitHandler says that it has ended a function of atexit, which does not change the exit code.
	OfExitHandler bool
}

const maxTracebacks = 16

// Tracebacks returns the latest ones, oldest first.
func (r *Reader) Tracebacks() []Traceback { return r.trace.tracebacks }

func isTopFrame(function string) bool {
	return strings.HasSuffix(function, "<module>") || strings.HasSuffix(function, "_run_module_as_main")
}

func introducesExitHandler(line string) bool {
	return strings.HasPrefix(line, "Exception ignored in atexit callback") || strings.HasPrefix(line, "Error in atexit.")
}

func (t *trace) endTraceback() {
	t.next.Failure, t.next.Number = t.failure, t.exceptions
	t.tracebacks = append(t.tracebacks[max(0, len(t.tracebacks)+1-maxTracebacks):], t.next)
	t.next = Traceback{}
}

package trap

import (
	"cmp"
	"regexp"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// ErrorExit describes an incarnation that has exited with an error code and no trace.
type ErrorExit struct {
	StartedAt clock.Instant
	// Breaks are when its decoded connections ended, except by the exit of one of their own processes.
	Breaks    []clock.Instant
	Message   string // its error, or else its last line
	LastWords string // that message, if it was printed as the reason for this exit
}

// lossBehind returns nil unless the program has chosen to exit, after it had lost ZooKeeper. OfTest is the exception that
// has ended the body of its test, if any.
func (g *Guest) lossBehind(how Exit, wasTold bool, f history.ProcessFailure, ofTest string) *recorded.Loss {
	if g.config.Lost == nil || wasTold || !isErrorCode(how) || g.hasTrace(f, ofTest) {
		return nil
	}
	x := ErrorExit{StartedAt: g.startedAt, Breaks: g.breaks, Message: cmp.Or(f.Reason, f.Error, f.Message), LastWords: cmp.Or(f.Reason, f.Error)}
	if f.Test != nil {
		x.Message, x.LastWords = f.Test.Message, ""
	}
	return g.config.Lost(x)
}

// isErrorCode is false for the codes of a panic in Rust, and of a shell whose child was ended by a signal.
func isErrorCode(how Exit) bool {
	const rustPanic, signals, lastSignal = 101, 128, 64
	return how.Signal == 0 && how.Code != 0 && how.Code != rustPanic && (how.Code <= signals || how.Code > signals+lastSignal)
}

// pytest reports sys.exit as an exception of the test, whatever its code.
var (
	systemExit = regexp.MustCompile(`^SystemExit: `)
	exitWith0  = regexp.MustCompile(`^SystemExit: (0$|the test calls os\._exit\(0\))`)
)

// hasTrace reports whether an exception or a failed test has ended the program. One that it has only logged has not.
func (g *Guest) hasTrace(f history.ProcessFailure, ofTest string) bool {
	if f.Test != nil {
		ofTest = f.Test.Message
	}
	if f.Test != nil || ofTest != "" {
		return !systemExit.MatchString(ofTest) || exitWith0.MatchString(ofTest)
	}
	isLogged := g.wasCaught(f) || g.reader.WasLoggedByJava()
	return f.Exception != "" && (!isLogged || g.endedThread(f))
}

// noteBreak is called when a decoded connection ends.
func (g *Guest) noteBreak(at clock.Instant) {
	if !g.closesAtExit {
		g.breaks = append(g.breaks, at)
	}
}

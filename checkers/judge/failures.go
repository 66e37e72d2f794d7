package judge

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// failure is a crash, a panic or a failed check of one process.
type failure struct {
	process int // 0 if it is not known
	at      clock.Instant
	chain   frames.Chain // never empty
	// logged has what it printed last, if it ended without an exception.
	logged []string
	// invariant says that it is a declared assertion, which is meant to hold during faults too.
	invariant bool
	// endedAt is when its process ended, if a test has failed before that. Otherwise it is at.
	endedAt clock.Instant
	exit    string // as in history.ProcessFailure
	after   recorded.Circumstance
	part    recorded.ProgramPart
	lost    *recorded.Loss // as in history.ProcessFailure
	// usual says that it is the exception of a thread which a test has without faults too, and may well intend.
	usual bool
	// ofTest says that a test framework has reported it, and further that the test has another failure.
	ofTest, further bool
}

// shutdownTime is how long a program may take from an error to its exit.
const shutdownTime = 5 * time.Second

// failureOf returns the failure that a finding reports, or nil if it is about something else.
func (j *judge) failureOf(f outcome.Finding, cited citation) *failure {
	if f.Rule == string(history.GuestPanicked) && j.End.Abort != nil {
		message, _, _ := strings.Cut(j.End.Abort.Message, "\n")
		return &failure{process: j.End.Abort.Client, at: j.End.At, endedAt: j.End.At, chain: frames.Chain{{Text: message}}}
	}
	if c, ok := runchecks.BackgroundCrashOf(j.Log, f); ok {
		x := j.crashFailure(c)
		return &x
	}
	for _, fact := range cited.facts {
		switch {
		case fact.Kind == history.TestFailed && f.Rule == testFailed:
			return goFailure(fact, f)
		case f.Checker == runchecks.ProcessChecker && isOwnFailure(fact):
			return j.processFailure(fact)
		}
	}
	return nil
}

func isOwnFailure(f *history.Fact) bool {
	return f.Kind == history.ProcessFailed && f.Guest.Failure.Kind != history.Hung && f.Guest.Failure.Kind != history.BadDeclaration
}

// goFailure takes the test's log for the error only if it has one entry. Otherwise an error in it may have been logged and survived.
func goFailure(fact *history.Fact, f outcome.Finding) *failure {
	x, text := &failure{process: fact.Client, at: fact.At, endedAt: fact.At, chain: frames.Chain{{}}}, f.Message+"\n"+f.Detail
	switch {
	case fact.Guest != nil && fact.Guest.Error != "":
		x.chain[0].Text = fact.Guest.Error
	case f.Assertion != nil:
		x.chain[0].Text = text
	default:
		x.logged = []string{text}
	}
	return x
}

func (j *judge) processFailure(fact *history.Fact) *failure {
	f := fact.Guest.Failure
	x := &failure{process: fact.Client, at: fact.At, endedAt: fact.At, exit: f.Exit, after: f.After, ofTest: f.Test != nil, further: f.Further}
	x.lost = f.Lost
	if f.Kind != history.Crashed {
		x.chain, x.invariant = frames.Chain{{Text: f.Message}}, f.Kind != history.DeclaredFailure
		return x
	}
	lines := j.linesBetween(x.process, j.bornAt(x.process, x.at), x.at)
	pytest := frames.PytestChain(lines)
	switch {
	case pytest != nil && f.After == "" && (f.Test == nil || f.Test.Stack == nil || frames.ParseError(f.Test.Message).Type == pytest[0].Type):
		x.chain = pytest
	case f.Test != nil:
		x.chain = withCauses(f.Test.Message, lines)
	case f.Exception != "":
		x.chain = withCauses(f.Message, lines)
	default:
		x.chain = frames.Chain{{Text: cmp.Or(f.Reason, f.Error)}}
		x.logged = j.linesBetween(x.process, x.at.Add(-shutdownTime), x.at)
	}
	if f.Test != nil && f.Test.ReportedAt > 0 {
		x.at = f.Test.ReportedAt
	}
	return x
}

// crashFailure is that of a thread or a child process.
func (j *judge) crashFailure(c recorded.BackgroundCrash) failure {
	lines := j.linesBetween(c.Client, c.At.Add(-shutdownTime), c.At)
	return failure{process: c.Client, at: c.At, endedAt: c.At, exit: c.Failure.Exit, chain: withCauses(c.Failure.Message, lines), usual: c.Usual || c.OnPurpose}
}

var (
	// faultSignal matches the exits by SIGILL, SIGBUS, SIGFPE and SIGSEGV, also as a shell reports them. AbortSignal matches SIGTRAP
	// and SIGABRT, which a program may choose in order to stop at once.
	faultSignal = regexp.MustCompile(`^(signal (4|7|8|11)|exit code (132|135|136|139))\b`)
	abortSignal = regexp.MustCompile(`^(signal (5|6)|exit code (133|134))\b`)
	// nativeAssertion matches the messages of C and Rust.
	nativeAssertion = regexp.MustCompile(`(?i)\bassertion\b.*\bfailed\b`)
)

// kind takes no error for a programming error in code that an interrupt has left half done.
func (x *failure) kind() recorded.RuleKind {
	if x.chain[0].IsMistake() && !x.wasInterrupted() || faultSignal.MatchString(x.exit) {
		return recorded.ProgrammingError
	}
	return recorded.OwnCheck
}

func (x *failure) wasInterrupted() bool {
	wasTold := x.after == recorded.ToldToStop || x.after == recorded.Redeployed
	return x.after == recorded.Interrupted || wasTold && slices.ContainsFunc(x.chain, frames.Error.IsInterrupt)
}

func (x *failure) isViolent() bool { return abortSignal.MatchString(x.exit) }

func (x *failure) isAssertion() bool {
	isNative := x.isViolent() || x.exit == "exit code 101" || x.exit == "" // of C, of Rust, or of a thread
	return x.chain[0].IsAssertion() || isNative && nativeAssertion.MatchString(x.chain[0].Text)
}

// withCauses returns an error with the causes that the output gives it.
func withCauses(message string, lines []string) frames.Chain {
	own := frames.ParseError(message)
	chain := frames.LastChain(lines, own.Type)
	return append(frames.Chain{own}, chain[min(1, len(chain)):]...)
}

func (j *judge) threadFailures() (all []failure) {
	for _, c := range j.End.BackgroundCrashes {
		all = append(all, j.crashFailure(c))
	}
	return all
}

// raisesConnectionError reports whether the exception is one, or wraps one. An assertion in its handler wraps nothing.
func (x failure) raisesConnectionError() bool {
	return !x.chain[0].IsAssertion() && slices.ContainsFunc(x.chain, frames.Error.IsOfConnection)
}

func quotesConnectionError(lines []string) bool {
	return slices.ContainsFunc(lines, func(line string) bool { return frames.Error{Text: line}.QuotesConnectionError() })
}

package lines

import (
	"cmp"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/wordline"
)

// These begin the lines in which the library of a test framework declares how far its test has got.
const (
	testBegan  = Prefix + "test-began "
	testEnded  = Prefix + "test-ended"
	testFailed = Prefix + "test-failed "
	// A test that has not promised to end by itself has got SIGTERM, or has been interrupted for that.
	testStopping    = Prefix + "test-stopping"
	testInterrupted = Prefix + "test-interrupted"
	// The body of a test has ended after SIGTERM, and its teardown follows.
	testTearsDown = Prefix + "test-tears-down"
	// These enclose the method of an existing test, without its set-up and its tear-down.
	bodyBegan = Prefix + "test-body began"
	bodyEnded = Prefix + "test-body ended"
	// One of several tests in the process has ended, so the time limit begins anew.
	testNext = Prefix + "test-next"
)

// BeginsTeardown reports whether a line says that SIGTERM has led a test to its teardown.
func BeginsTeardown(line string) (begins, interrupted bool) {
	return line == testTearsDown || line == testInterrupted, line == testInterrupted
}

// maxDeclared bounds the failures of a test that fails in a loop. Beyond it, the latest replaces the one before.
const maxDeclared = 100

// Declare takes a line if it is one of those. The result's failure is set if the line is malformed.
func (r *TestReport) Declare(line string, now clock.Instant) (taken bool, _ *history.ProcessFailure) {
	if rest, begins := strings.CutPrefix(line, testBegan); begins {
		name, _, _ := strings.Cut(rest, " ")
		r.unfinished, r.OutsideBody = name, true
		return true, nil
	}
	switch line {
	case testEnded:
		r.unfinished = ""
		return true, nil
	case bodyBegan, bodyEnded:
		r.OutsideBody = line == bodyEnded
		return true, nil
	case testNext:
		r.PassedAt = now
		return true, nil
	case testTearsDown:
		return true, nil
	case testStopping:
		r.unfinished, r.stopping = "", recorded.ToldToStop
		return true, nil
	case testInterrupted:
		r.unfinished, r.stopping = "", recorded.Interrupted
		return true, nil
	}
	rest, declares := strings.CutPrefix(line, testFailed)
	if !declares {
		return false, nil
	}
	test, err := parseFailedTest(rest)
	if err != nil {
		return true, &history.ProcessFailure{Kind: history.BadDeclaration, Message: fmt.Sprintf("%.100q: %v", line, err)}
	}
	test.ReportedAt = now
	failure := history.ProcessFailure{Kind: history.Crashed, Test: test, After: r.stopping, Further: r.HasDeclared()}
	r.declared = append(r.declared[:min(len(r.declared), maxDeclared)], failure)
	return true, nil
}

// ExitedCleanly fails a test that has begun and not ended. The exit code 0 is no evidence that it has reached its assertions.
func (r *TestReport) ExitedCleanly(now clock.Instant) {
	if r.unfinished != "" && !r.HasDeclared() {
		r.Declare(testFailed+r.unfinished+" "+wordline.Join("EarlyExit", "the process exits with 0 before the test has ended"), now)
	}
}

// Halted fails a test that has exited after SIGTERM, without reaching its end or running the hooks of its library.
func (r *TestReport) Halted(now clock.Instant) {
	if r.unfinished != "" && !r.HasDeclared() {
		r.stopping = recorded.ToldToStop
		r.Declare(testFailed+r.unfinished+" "+wordline.Join("EarlyExit", "the process halts before the test has ended"), now)
	}
}

// HasDeclared reports whether a test has declared its failure. The program has then failed, however it ends.
func (r *TestReport) HasDeclared() bool { return r.declared != nil }

// Failed returns the first test that has failed, or nil. If the runner has printed a report too, that names the failure, because
// stored signatures come from it.
func (r *TestReport) Failed() *history.FailedTest {
	if !r.HasDeclared() {
		return r.reported()
	}
	test := cmp.Or(r.reported(), r.declared[0].Test)
	test.Stack = r.declared[0].Test.Stack
	return test
}

// Take returns all declared failures in their order, and forgets them. The runner's report replaces the one that it is about.
func (r *TestReport) Take() []history.ProcessFailure {
	all, report, about := r.declared, r.reported(), 0
	r.declared = nil
	if report == nil || all == nil {
		return all
	}
	for i, f := range all {
		if frames.ParseError(f.Test.Message).Type == frames.ParseError(report.Message).Type {
			about = i
		}
	}
	report.Stack = all[about].Test.Stack
	all[about].Test = report
	return all
}

// declaredMessage corrects the message of pytest's report if its last exception has a name such as ConnectionLoss, which does
// not look like that of an error, or if pytest has only got it as text.
func declaredMessage(report *history.FailedTest, declared []history.ProcessFailure) string {
	if slices.Contains(report.Report, quotedTraceback) {
		return cmp.Or(report.Message, lastException(report.Report))
	}
	chain := frames.PytestChain(report.Report)
	if chain == nil || chain[0].Type == frames.ParseError(report.Message).Type {
		return report.Message
	}
	for _, f := range declared {
		if frames.ParseError(f.Test.Message).Type == chain[0].Type {
			return chain[0].Text
		}
	}
	return report.Message
}

// quotedTraceback is in pytest's report of a test whose base class, such as that of testtools, has made text of its exception.
const quotedTraceback = "NOTE: Incompatible Exception Representation, displaying natively:"

// lastException returns the last line that follows an indented frame, and names an exception.
func lastException(traceback []string) string {
	for i := len(traceback) - 1; i > 0; i-- {
		if strings.HasPrefix(traceback[i-1], "  ") && frames.ParseError(traceback[i]).Type != "" {
			return traceback[i]
		}
	}
	return ""
}

func parseFailedTest(text string) (*history.FailedTest, error) {
	words, err := wordline.Split(text)
	if err != nil {
		return nil, err
	}
	if len(words) < 3 {
		return nil, errors.New("write: test-failed TEST TYPE MESSAGE, and FUNCTION FILE LINE for each frame")
	}
	test := &history.FailedTest{Name: wordline.Text(words[0])}
	test.Stack, err = wordline.Frames(words[3:])
	if err != nil {
		return nil, err
	}
	exception := wordline.Text(words[1])
	exception = exception[strings.LastIndexByte(exception, '.')+1:]
	for line := range strings.Lines(strings.TrimSuffix(exception+": "+strings.TrimSpace(wordline.Text(words[2])), ": ")) {
		test.Report = keep(test.Report, strings.TrimRight(line, "\r\n"))
	}
	if len(test.Report) > 0 {
		test.Message = test.Report[0]
	}
	for _, frame := range test.Stack {
		test.Report = keep(test.Report, fmt.Sprintf("  at %s(%s:%d)", frame.Function, frame.File, frame.Number))
	}
	// A fault can raise an exception at any call, so its type tells it apart. An assertion is known by its place.
	test.Cause = exception
	if assertionType.MatchString(exception) && len(test.Stack) > 0 {
		test.Cause = fmt.Sprintf("%s:%d", path.Base(test.Stack[0].File), test.Stack[0].Number)
	}
	return test, nil
}

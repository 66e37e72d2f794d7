package lines

import (
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
)

// TestReport finds the first failed test in the output of a test runner.
type TestReport struct {
	// OutsideBody says that the library of a framework runs the test, and has not declared that its method is running.
	OutsideBody bool

	format  *reportFormat // nil until a test has failed
	ended   bool
	name    string
	at      clock.Instant
	lines   []string
	running []string // what go test -v has printed since a test began, which is before it names the failure

	PassedAt clock.Instant // when the runner last reported that a test has passed

	declared   []history.ProcessFailure
	stopping   recorded.Circumstance // set once a test that need not end well is being stopped
	unfinished string                // the name, as a word, of a test that has begun and not ended
}

// reportFormat is how a runner reports a failed test.
type reportFormat struct {
	begin   *regexp.Regexp // its last group that matches is the test's name
	end     *regexp.Regexp // the first line after the report
	message *regexp.Regexp // its group is what went wrong
	chained bool           // the last message counts, because Python prints an exception after its causes
}

func newFormat(begin, end, message string, chained bool) *reportFormat {
	return &reportFormat{regexp.MustCompile(begin), regexp.MustCompile(end), regexp.MustCompile(message), chained}
}

var (
	goTestFormat  = newFormat(`^\s*--- FAIL: (\S+) \(`, `^(FAIL|=== |--- |created by )`, `^(?:\s+Error:\s+(.+)|\s+(\S+\.go:\d+: \S.*)|(panic: .*))`, false)
	reportFormats = []*reportFormat{
		// unittest
		newFormat(`^(?:FAIL|ERROR): (\w+ \([\w.]+\).*)`, `^(={70}|Ran \d+ tests? in )`, `^([\w.]+(?:: .*|Error|Exception))$`, true),
		// pytest
		newFormat(`^_+ (?:ERROR (?:at \w+ of|collecting) )?([^_ ].*|_\w.*) _+$`, `^(={3,} |-{3,} Captured |_+ [^_ ].* _+$)`, `^E {3,7}((?:assert |[\w.]+: |[\w.]+(?:Error|Exception)$).*)`, true),
		// JUnit's launcher, and JUnit 4
		newFormat(`^  JUnit (?:Jupiter|Vintage):(.+)`, `^(  JUnit |Test run finished)`, `^    => (.*)`, false),
		newFormat(`^1\) (\S+\([\w.$]+\))$`, `^(2\) |FAILURES!!!)`, `^(\S.*)`, false),
		// node --test, with the reporters tap and spec
		newFormat(`^\s*not ok \d+ - ([^#]*[^# ])$`, `^\s*\.\.\.$`, `^\s+error: ['"]?([^|].*?)['"]?$|^\s+error: \|-\n\s+(.*)`, false),
		newFormat(`^\s*✖ (.+) \([\d.]+ms\)$`, `^\s*[✖✔▶ℹ]`, `^\s+(\S.*)`, false),
		goTestFormat,
	}
)

// passedTest matches such a line of pytest, unittest, JUnit's launcher, Surefire, Gradle, node and go test, and one in plain words.
var passedTest = regexp.MustCompile(`\bPASSED\b|\.py \.+|\.\.\. ok$|\bSUCCESSFUL\b|\[OK\]$|✔|\bTests run: \d|^\s*ok \d+ |--- PASS: |\b[tT]est.* passed\b`)

// maxReportLines bounds a report. Of a longer one the middle is dropped.
const maxReportLines = 60

// Read takes the next line of standard output or error.
func (r *TestReport) Read(line string, now clock.Instant) {
	line = printable.Clip(line, 300, "")
	if passedTest.MatchString(line) {
		r.PassedAt = now
	}
	switch {
	case r.ended:
	case r.format == nil:
		r.at = now
		r.look(line)
	case r.format.end.MatchString(line):
		r.ended = true
	case r.format == goTestFormat && strings.Contains(line, "--- FAIL: "+r.name+"/"): // a subtest is more exact
		r.name = lastGroup(goTestFormat.begin, line)
	case strings.Trim(line, "-_ ") != "":
		r.lines = keep(r.lines, line)
	}
}

func (r *TestReport) look(line string) {
	for _, f := range reportFormats {
		if r.name = lastGroup(f.begin, line); r.name != "" {
			if r.format = f; f == goTestFormat {
				r.lines = r.running
			}
			return
		}
	}
	if strings.HasPrefix(line, "=== RUN") && !strings.Contains(line, "/") {
		r.running = []string{}
	} else if r.running != nil && strings.HasPrefix(line, "    ") {
		r.running = keep(r.running, line)
	}
}

func keep(lines []string, line string) []string {
	if len(lines) == maxReportLines {
		lines = slices.Replace(lines, maxReportLines/3, maxReportLines/3+2, "...")
	}
	return append(lines, line)
}

func lastGroup(re *regexp.Regexp, text string) (group string) {
	for i, g := range re.FindStringSubmatch(text) {
		if i > 0 && g != "" {
			group = g
		}
	}
	return group
}

// reported returns the first test that the runner has reported as failed, or nil.
func (r *TestReport) reported() *history.FailedTest {
	if r.format == nil {
		return nil
	}
	test := &history.FailedTest{Name: r.name, Report: r.lines, ReportedAt: r.at}
	for i, line := range r.lines {
		message := lastGroup(r.format.message, line)
		if message == "" && strings.HasSuffix(line, "|-") && i+1 < len(r.lines) { // YAML has a long text on the next lines
			message = lastGroup(r.format.message, line+"\n"+r.lines[i+1])
		}
		if message != "" && (test.Message == "" || r.format.chained) {
			test.Message = strings.TrimSpace(message)
		}
	}
	test.Cause = causeOfFailure(test.Message, r.lines)
	test.Message = declaredMessage(test, r.declared) // stored signatures have the cause from before this
	return test
}

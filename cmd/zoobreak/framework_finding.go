package main

import (
	"cmp"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history/outcome"
	rec "github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/hunt/reportdir"
	"github.com/zoobreak/zoobreak/internal/lib/cmdline"
	"github.com/zoobreak/zoobreak/reports"
)

// report saves a finding under out, and adds it to the result. The first one gives the headline, and the verdict of a test that
// is stopped or runs in real time. Plan is empty if none was kept.
func (t *frameworkTest) report(f hunt.Found, plan, out string) reports.Finding {
	r := &t.result
	shown, dir := t.saveReport(f, plan, out)
	line, tooLong := f.Repro("").Line()
	var text strings.Builder
	_ = regression.WriteFailure(&text, shown, t.set.Verbose) // a builder takes everything
	body := text.String()
	if r.Verdict == "" {
		r.Verdict, r.Frames = testFailed, framesOf(shown)
		r.Signature, r.Plan, r.Dir, r.Replay = f.Finding.Signature, plan, dir, shown.Command
		r.Headline, body, _ = strings.Cut(body, "\n")
		r.report.Reset() // what has passed is no news now
		if !t.sequence.Fails(f.Finding) {
			r.Verdict, r.Headline = testPassed, "the expected finding shows: "+r.Headline
		}
	}
	r.report.WriteString(body)
	if reportdir.MayBeLost() && !tooLong { // a build server does not keep what a test has saved
		r.printf("  In one line:   %s\n", line)
	}
	if line := t.sequence.Advice.HowToGoOn(f.Finding); line != "" && !t.sequence.Expects(f.Finding) {
		r.printf("%s\n", line)
	}
	return shown
}

// saveReport returns what the console shows of a finding, and its directory unless that could not be written.
func (t *frameworkTest) saveReport(f hunt.Found, plan, out string) (shown reports.Finding, dir string) {
	dir, err := t.save(f, plan, out)
	if err != nil {
		t.result.warn(warnings.MachineLimit, "report", "the report could not be saved: %v", err)
		dir = ""
	}
	line, _ := f.Repro("").Line()
	return t.oneScreen(f, cmp.Or(plan, dir, line), dir), dir
}

func (t *frameworkTest) save(f hunt.Found, plan, out string) (string, error) {
	if err := hunt.MakeOut(t.out); err != nil {
		return "", err
	}
	f.Test, f.Command = t.test.name, t.replayCommand(cmp.Or(plan, filepath.Join(out, f.Name())))
	p := publisher{whereabouts: whereabouts{command: t.replayCommand(filepath.Join(out, f.Name()))}}
	return p.publish(f, out, true)
}

// replayCommand returns the test's own command for a plan, or "" if it has none.
func (t *frameworkTest) replayCommand(plan string) string {
	return strings.ReplaceAll(t.test.replayCommand, "{plan}", cmdline.Quote(cmdline.Path(plan)))
}

// oneScreen returns the report of a finding with one command. The others would repeat the whole command line of the program.
func (t *frameworkTest) oneScreen(f hunt.Found, plan, dir string) reports.Finding {
	shown := reportOf(f, plan)
	shown.MoreCommands, shown.Dir, shown.Files = nil, t.test.shownPath(dir), nil
	shown.Command = cmp.Or(t.replayCommand(plan), shown.Command)
	if dir != "" {
		shown.MoreCommands = []reports.Detail{{Label: "Report", Text: filepath.Join(shown.Dir, hunt.PageFile)}}
	}
	if t.result.Verdict == "" && within(t.test.folders[0], plan) {
		shown.MoreCommands = append(shown.MoreCommands, reports.Detail{Label: "Plan", Text: "kept in " + t.test.shownPath(t.test.folders[0]) + "; commit it"})
	}
	return shown
}

// framesOf returns the user's frames of a finding, innermost first. For a property, the call that broke it comes before its assertion.
func framesOf(f reports.Finding) (frames []rec.Line) {
	if stack := stackOfFailedTest(f); len(stack) > 0 {
		return stack
	}
	for _, site := range f.Finding.Stack {
		frames = append(frames, rec.Line{Function: site.Function, File: site.File, Number: site.Line})
	}
	if f.Finding.Class != outcome.Misuse || f.Finding.Property == nil {
		frames = append(frames, callSiteOf(f)...)
	}
	if f.Finding.Property != nil {
		frames = append(frames, f.Finding.Property.Stack...)
	}
	return frames
}

func stackOfFailedTest(f reports.Finding) []rec.Line {
	if f.Outcome.History == nil {
		return nil
	}
	for _, fact := range f.Outcome.History.Facts {
		failed := fact.Guest != nil && fact.Guest.Failure != nil && fact.Guest.Failure.Test != nil
		if failed && slices.Contains(f.Finding.Evidence, fact.Seq) {
			return fact.Guest.Failure.Test.Stack
		}
	}
	return nil
}

// callSiteOf returns the stack of the call that reports point at, if there is one.
func callSiteOf(f reports.Finding) (stack []rec.Line) {
	for _, l := range f.OffendingCall() {
		l.Function = qualified(l)
		stack = append(stack, l)
	}
	return stack
}

var packageClause = regexp.MustCompile(`(?m)^\s*package\s+([\pL\pN_$.]+)`)

// qualified returns the function of a call site with its package, if it runs on a JVM, because an IDE finds a frame by its class.
// A file that is not in the project has its package as its directory.
func qualified(l rec.Line) string {
	if !slices.Contains([]string{".java", ".kt", ".scala", ".groovy"}, path.Ext(l.File)) {
		return l.Function
	}
	source, err := os.ReadFile(l.File)
	if clause := packageClause.FindSubmatch(source); clause != nil {
		return string(clause[1]) + "." + l.Function
	}
	if dir := path.Dir(l.File); err != nil && dir != "." {
		return strings.ReplaceAll(dir, "/", ".") + "." + l.Function
	}
	return l.Function
}

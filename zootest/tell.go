package zootest

import (
	"cmp"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/hunt/reportdir"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/sim/callsites/goroutines"
)

// howToGoOn offers a line to paste only for a limitation or a dependency. Accepting anything else should take a decision.
func howToGoOn(f outcome.Finding) string {
	if f.Rule == failedRule && f.Warning == "" { // all assertions have one signature
		return "To look past this one, make its assertion conditional: zootest.Accept would hide all others too."
	}
	return cmp.Or(advice.HowToGoOn(f), printable.Sprintf("If you cannot fix the %s, zootest.Accept takes its signature, %q.", f.Class, f.Signature))
}

// repro returns the finding's plan, with what it takes to build this test again.
func repro(f hunt.Found) *hunt.Repro {
	f.Tags = buildTags()
	return f.Repro(thisPackage())
}

// inFull reports whether a failure is told with all its details, and not on one screen.
func (h *goTest) inFull() bool { return h.settings.Verbose || testing.Verbose() }

// printsPlans reports whether the log has the encoded plan of a failure.
func (h *goTest) printsPlans() bool { return h.inFull() || reportdir.MayBeLost() }

// tellFailure fails the test, and tells people and machines why. What is expected is only told.
func (h *goTest) tellFailure(f hunt.Found, plan string) reports.Finding {
	h.t.Helper()
	f.Command = h.replayCommand(f.Scenario, plan).String()
	var files strings.Builder
	unwritten := h.writeReport(&files, f)
	report := f.Report(f.Command)
	var b strings.Builder
	_ = regression.WriteFailure(&b, report, h.inFull() || unwritten != nil) // a builder takes everything
	line, long := repro(f).Line()
	if long {
		line = fmt.Sprintf("too long (%d bytes); keep the file", len(line))
	} else {
		report.Command += "\n# or, without any file:\n" + h.replayCommand(f.Scenario, line).String() // a build server does not keep what a test has saved
	}
	if h.printsPlans() && line != plan {
		printable.Fprintf(&b, "  In one line:   %s\n", line)
	}
	b.WriteString(files.String())
	if unwritten != nil {
		h.t.Errorf("zootest: the report could not be written: %v", unwritten)
	}
	at := h.placeOf(report)
	h.logAt(at, b.String())
	h.attributes(map[string]string{
		"seed": f.Plan.Seed, "tier": f.Scenario.Tier(), "digest": f.Outcome.Digest, "signature": f.Finding.Signature,
		"file": at.file, "line": strconv.Itoa(at.line),
	})
	h.failWith(report, b.String())
	return report
}

// failWith fails the test unless it expects the finding, and shows a text beside its line in CI.
func (h *goTest) failWith(report reports.Finding, text string) {
	if h.test.Fails(report.Finding) {
		h.t.Fail()
		annotateAt(h.placeOf(report), "error", reports.Finding{Record: reports.Record{Finding: report.Finding}}.Label(), text)
		h.summarise(report)
	}
}

// entryOfList is tellFailure for a later bug of a list, whose timeline is only in its report.
func (h *goTest) entryOfList(f hunt.Found, plan string) reports.Finding {
	h.t.Helper()
	f.Command = h.replayCommand(f.Scenario, plan).String()
	if err := h.writeReport(io.Discard, f); err != nil {
		h.t.Errorf("zootest: the report could not be written: %v", err)
	}
	report := f.Report(f.Command)
	page, _ := filepath.Abs(filepath.Join(out(h.t), findingName(h.t.Name(), f), hunt.PageFile)) // writeReport has met any error
	report.MoreCommands = []reports.Detail{{Label: "Report", Text: page}}
	if line, long := repro(f).Line(); reportdir.MayBeLost() && !long {
		report.MoreCommands = append(report.MoreCommands, reports.Detail{Label: "In one line", Text: line})
	}
	h.failWith(report, report.Heading())
	return report
}

// placeOf returns the line of a failure, from the directory of the package. Without a call site it is the line that hunts.
func (h *goTest) placeOf(f reports.Finding) place {
	if l := f.Finding.Assertion; l != nil {
		return place{l.File, l.Number}
	}
	file, line := f.Line()
	if file == "" || isOfLibrary(file) {
		return h.caller
	}
	here, _ := os.Getwd()
	relative, err := filepath.Rel(here, filepath.Join(goroutines.MainModule().Dir, file))
	if err != nil { // the test runs outside its module
		relative = filepath.Base(file)
	}
	return place{relative, line}
}

// isOfLibrary reports whether a call site names its file by an import path, and not from the root of the user's module.
func isOfLibrary(file string) bool {
	host, _, inFolder := strings.Cut(file, "/")
	_, err := os.Stat(filepath.Join(goroutines.MainModule().Dir, file))
	return inFolder && strings.Contains(host, ".") && err != nil
}

// logAt is t.Log as if it were called at a place, where editors then show the text.
func (h *goTest) logAt(at place, text string) {
	text = strings.ReplaceAll(strings.TrimSuffix(text, "\n"), "\n", "\n    ")
	fmt.Fprintf(h.t.Output(), "%s:%d: %s\n", printable.Line(at.file), at.line, text)
}

// attributes are for who reads the output of go test -json.
func (h *goTest) attributes(all map[string]string) {
	for _, name := range sorting.Keys(all) {
		h.t.Attr("zoobreak."+name, printable.Line(all[name]))
	}
}

// fail reports the findings of the seeds.
func (h *goTest) fail(r *regression.Result) {
	h.t.Helper()
	var reported []hunt.Found
	var list []reports.Finding
	lists := r.Seeds.Config.Lists()
	for i, f := range r.Findings {
		line, _ := repro(f.Found).Line()
		if lists && i > 0 && !h.settings.Verbose {
			list = append(list, h.entryOfList(f.Found, cmp.Or(f.File, line)))
		} else {
			list = []reports.Finding{h.tellFailure(f.Found, cmp.Or(f.File, line))}
		}
		reported = append(reported, f.Found)
		if f.Err != nil && f.File == "" {
			h.t.Errorf("zootest: the finding could not be saved: %v", f.Err)
		} else if f.Err != nil {
			h.t.Log(printable.Line("zootest: the neighbors of the plan were not measured: " + f.Err.Error()))
		}
	}
	for _, f := range r.Others {
		h.tellBeside(f)
	}
	early := regression.StoppedEarly(r.Seeds.Summary, h.settings.KeepGoing)
	switch first := append(reported, r.Others...)[0].Finding; {
	case h.settings.KeepGoing && early != "":
		h.t.Log(early)
	case h.settings.KeepGoing || h.expects(first):
	case h.inFull() && !lists:
		h.t.Log("A hunt stops at its first finding, which can hide others. " + howToGoOn(first) + " -zoobreak.keep-going reports them all.")
	case advice.HowToGoOn(first) != "":
		h.t.Log(howToGoOn(first))
	}
	var text strings.Builder
	_ = reports.List(&text, list) // a builder takes everything
	if text.Len() > 0 {
		h.logAt(h.caller, text.String())
	}
}

// tellBeside names a finding that gets no report.
func (h *goTest) tellBeside(f hunt.Found) {
	h.t.Helper()
	label := reports.Finding{Record: reports.Record{Finding: f.Finding}}.Label()
	text := printable.Sprintf("Also found: %s, in seed %v", label, f.Seed)
	if recorded.IsPropertyRule(f.Finding.Rule) { // all properties of a kind have one label
		text += printable.Sprintf(" (%s)", f.Finding.Signature)
	}
	if h.printsPlans() {
		line, _ := repro(f).Line()
		text = printable.Sprintf("Also found: %s: %s\n  To reproduce:  %s", label, f.Finding.Message, h.replayCommand(f.Scenario, line))
	}
	h.t.Log(text)
	if h.test.Fails(f.Finding) {
		h.t.Fail()
	}
}

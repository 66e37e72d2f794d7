package main

import (
	"fmt"
	"io"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/cmd/zoobreak/internal/usertest"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/progress"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/hunt/reportdir"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
)

// printer shows a hunt as it goes: lines for people, or JSON lines.
type printer struct {
	toldStart     bool
	toldUnchecked bool
	previewed     bool // the steps of a finding were shown while the hunt went on
	config        hunt.Config

	c       *cobra.Command
	out     io.Writer
	dir     string
	test    *usertest.Test // that is hunted; nil for scenarios
	json    bool
	verbose bool
	all     bool          // the scenarios are too many to list
	inFull  bool          // a finding was printed with its timeline; unless verbose, the others get one line
	hurried bool          // the hunt was interrupted, so plots are left to the command report
	status  *statusLine   // nil shows no progress
	search  *searchStatus // nil outside a hunt
	endWait func()        // see awaitFirstSeed
	saved   publisher
	drafts  []string          // the names of the findings that were saved as they were seen
	list    []reports.Finding // of a hunt that lists its bugs
	started time.Time
	err     error
}

func (p *printer) begin(cfg hunt.Config) {
	p.config = cfg
	for _, s := range cfg.Scenarios {
		describeCompose(p.c.ErrOrStderr(), s, p.verbose)
		suggestWorkload(p.c.ErrOrStderr(), s)
	}
	if p.json {
		return
	}
	if p.all {
		printable.Fprintf(p.out, "hunting all: %s, %s\n", count(len(cfg.Scenarios), "scenario"), budgetOf(cfg))
	} else {
		for _, s := range cfg.Scenarios {
			printable.Fprintf(p.out, "hunting %s: %s\n", s.Name, s.Summary)
		}
	}
	if cfg.Shard.Of > 0 {
		printable.Fprintf(p.out, "shard %d of %d: each seed belongs to one shard\n", cfg.Shard.Index, cfg.Shard.Of)
	}
	if cfg.For > 0 && cfg.Shard.Of == 0 {
		printable.Fprintf(p.out, "new seeds, from %d; --seeds %[1]d..LAST runs them again\n", cfg.From)
	}
	if cfg.Strategy != "" {
		printable.Fprintf(p.out, "strategy %s: each run depends on the results of earlier ones, and seeds are run numbers\n", cfg.Strategy)
	}
	if !p.verbose && !slices.ContainsFunc(cfg.Scenarios, (*scenarios.Scenario).HasInProcessGuests) {
		return // any other run is deterministic
	}
	printable.Fprintf(p.out, "determinism: %s, %s, reports under %s\n", determinism(cfg.Scenarios), count(cfg.Pool.Size(), "worker"), p.dir)
}

// determinism says what a replay of these scenarios guarantees.
func determinism(all []*scenarios.Scenario) string {
	i := slices.IndexFunc(all, (*scenarios.Scenario).HasInProcessGuests)
	switch {
	case i < 0:
		return "full (every replay is identical)"
	case all[i].Exact():
		return "deterministic runtime (the seed also schedules goroutines, so every replay is identical)"
	}
	return "stock Go runtime (a replay may differ)"
}

// accepts says what is no failure here, by the file that tests have too.
func (p *printer) accepts(t *regression.Test) {
	if p.json {
		return
	}
	for _, a := range t.Accepted {
		if a.Standing {
			printable.Fprintf(p.out, "%s accepts %s: %s\n", hunt.Acceptances, a.Rule, a.Reason)
		}
	}
	for _, a := range t.Expired {
		printable.Fprintf(p.out, "%s no longer accepts %s: that expired on %s\n", hunt.Acceptances, a.Rule, a.Until)
	}
}

func (p *printer) run(o *outcome.Outcome) {
	if o.Start.Note != "" && !p.json && !p.toldStart {
		p.toldStart = true
		printable.Fprintf(p.out, "note: %s\n", o.Start.Note)
	}
	if p.json {
		p.err = printRun(p.c, o)
	} else if !p.toldUnchecked && o.Verdict == outcome.Pass { // a run that fails may leave out more
		p.toldUnchecked = true
		for _, u := range o.Unchecked {
			printable.Fprintf(p.out, "not checked: %s, because %s\n", u.Name, u.Reason)
		}
	}
}

// awaitFirstSeed shows progress until endWait is called, because one seed of real processes can take minutes.
func (p *printer) awaitFirstSeed(cfg hunt.Config) {
	p.search = newSearchStatus(cfg, "")
	p.endWait = atGrowingIntervals(longWait, func() {
		if !p.json {
			printable.Fprintf(os.Stderr, "%s\n", p.search.String())
		}
	})
}

func (p *printer) progress(s hunt.Summary) {
	if p.json || p.status == nil || p.search == nil {
		return
	}
	p.endWait()
	if why := p.search.takeUnshared(); why != "" {
		p.clearProgress()
		printable.Fprintf(os.Stderr, "%s\n", why)
	}
	p.status.show(time.Now(), func(elapsed time.Duration) string {
		return fmt.Sprintf("%s in %.0fs, %s%s", count(s.Runs, "seed"), elapsed.Seconds(), count(s.Findings, "distinct finding"), p.search.update(s))
	})
}

// step says what a slow hunt does after its last seed.
func (p *printer) step(text string) {
	if !p.json && time.Since(p.started) > longWait {
		p.clearProgress()
		printable.Fprintf(os.Stderr, "%s\n", text)
	}
}

// seen prints a finding at once. Its message follows when it has been shrunk, which changes the times.
func (p *printer) seen(f hunt.Found) {
	if !p.json {
		p.clearProgress()
		printable.Fprintf(p.out, "found in %s, seed %v: %s\n", f.Scenario.Name, f.Seed, reports.Finding{Record: reports.Record{Finding: f.Finding}}.Label())
	}
}

// undecided prints why a run has no verdict, at once.
func (p *printer) undecided(o *outcome.Outcome) {
	if p.json {
		return
	}
	reason := o.Reason
	if l, limited := o.Undecided(); limited {
		reason = l.Error()
	}
	p.clearProgress()
	printable.Fprintf(p.out, "undecided in %s, seed %s: %s\n", o.Scenario, o.Seed, reason)
}

// saveAsSeen saves a finding before it is shrunk, so that it outlives a hunt that is killed. If that fails, saving the
// shrunk finding reports why.
func (p *printer) saveAsSeen(f hunt.Found) {
	if f.Plan != nil && !f.SavedIn(p.dir) {
		f.Notes = []string{"It was saved as it was found; zoobreak shrink makes it smaller."}
		p.drafts = append(p.drafts, f.Name())
		dir, err := p.saved.publish(f, p.dir, false)
		if isSlow := len(f.Scenario.Commands()) > 0 && time.Since(p.started) > longWait; isSlow && err == nil && !p.json {
			p.clearProgress()
			printable.Fprintf(os.Stderr, "%s\n", sighting(f, dir))
		}
	}
}

// removeSymptoms removes the drafts of the findings that a list has put under another.
func (p *printer) removeSymptoms(listed []hunt.Found) {
	for _, name := range p.drafts {
		isSymptom := slices.ContainsFunc(listed, func(f hunt.Found) bool { return slices.Contains(f.Symptoms, name) })
		if isSymptom && !slices.ContainsFunc(listed, func(f hunt.Found) bool { return f.Name() == name }) {
			os.RemoveAll(filepath.Join(p.dir, name)) // one that stays is still a true finding
		}
	}
}

// saveWithLines replaces what saveAsSeen has written, but not the shrunk finding of an earlier hunt.
func (p *printer) saveWithLines(f hunt.Found) {
	if slices.Contains(p.drafts, f.Name()) {
		p.saveFinished(f)
	}
}

// saveFinished replaces what saveAsSeen has written while the hunt goes on. Saving the finding at the end reports any error.
func (p *printer) saveFinished(f hunt.Found) {
	if p.test != nil {
		f.Tags = p.test.Tags
	}
	if len(f.Scenario.Commands()) > 0 || p.test != nil { // a built-in scenario needs no more than seconds to get here again
		dir, err := p.saved.publish(f, p.dir, false)
		if p.config.Lists() && err == nil && !p.json { // the rest of the strong seeds can take a minute
			p.clearProgress()
			printable.Fprintf(os.Stderr, "%s\n", sighting(f, dir))
			p.preview(f)
		}
	}
}

// preview shows the steps of the first finding that has its lines.
func (p *printer) preview(f hunt.Found) {
	if !p.previewed {
		p.previewed = true
		fmt.Fprintln(os.Stderr, strings.Join(reports.Preview(f.Report("")), "\n"))
	}
}

// shrinking returns the function that shows the progress of shrinking, which may take so many runs; 0 if that is not known.
func (p *printer) shrinking(budget int) func(reports.ShrinkStep) {
	return func(s reports.ShrinkStep) {
		if p.json || p.status == nil {
			return
		}
		if s.Runs == 1 { // in a log, the lines about the search have become rare by now
			p.clearProgress()
			p.status = newStatusLine()
		}
		p.status.show(time.Now(), func(time.Duration) string { return progress.Shrinking(s, budget) })
	}
}

// clearProgress must precede other output, which would otherwise end in the rest of the progress line.
func (p *printer) clearProgress() {
	if p.status != nil {
		p.status.clear()
	}
}

func (p *printer) speed(s hunt.Summary, d time.Duration) string {
	sec := max(d.Seconds(), 1e-3)
	return fmt.Sprintf("%s in %.1fs (%.0f/s), %.0f events/s, %.0f checked client operations/s, %.0f virtual seconds/s, %s",
		count(s.Runs, "run"), sec, float64(s.Runs)/sec, float64(s.Events)/sec, float64(s.Ops)/sec, float64(s.VirtualNS)/1e9/sec, count(s.Findings, "distinct finding"))
}

// findingLine is the JSON line of a finding.
type findingLine struct {
	Type      string        `json:"type"`
	Scenario  string        `json:"scenario"`
	Seed      string        `json:"seed"`
	Checker   string        `json:"checker"`
	Rule      string        `json:"rule"`
	Class     outcome.Class `json:"class"`
	Signature string        `json:"signature"`
	reports.Replays
	Dir  string `json:"dir"`
	File string `json:"file,omitempty"` // see reports.Finding.Line
	Line int    `json:"line,omitempty"`
}

func lineOf(f hunt.Told, dir string) findingLine {
	return findingLine{
		Type: "finding", Scenario: f.Scenario, Seed: f.Seed.String(), Checker: f.Finding.Checker, Rule: f.Finding.Rule,
		Class: f.Finding.Class, Signature: f.Finding.Signature, Replays: f.Replays, Dir: dir,
	}
}

// locatedLineOf is lineOf with the line of the user's code, if the finding has one.
func locatedLineOf(f hunt.Found, dir string) findingLine {
	l := lineOf(f.Told(), dir)
	l.File, l.Line = f.Report("").Line()
	return l
}

// finding saves a finding first and then shows it.
func (p *printer) finding(f hunt.Found) error {
	if p.test != nil {
		f.Tags = p.test.Tags
	}
	dir, err := filepath.Join(p.dir, f.Name()), error(nil)
	if unchanged := f.Of == 0 && f.Plan == f.Original; !p.hurried || !unchanged || !f.SavedIn(p.dir) {
		if dir, err = p.saved.publish(f, p.dir, !p.hurried); err != nil {
			p.showUnsaved(f)
			return err
		}
	}
	if p.json {
		return printJSON(p.c, locatedLineOf(f, dir))
	}
	p.clearProgress()
	return p.show(f, dir)
}

// show prints the first finding on one screen, and names the others. A verbose hunt prints all in full.
func (p *printer) show(f hunt.Found, dir string) (err error) {
	if p.config.Lists() && !p.verbose {
		entry := reportOf(f, dir)
		entry.MoreCommands = []reports.Detail{{Label: "Report", Text: filepath.Join(dir, hunt.PageFile)}, {Label: "Signature", Text: f.Finding.Signature}}
		entry.Files = nil
		p.list = append(p.list, entry)
		if len(p.list) > 1 {
			return nil
		}
	}
	if p.inFull && !p.verbose {
		_, err = printable.Fprintf(p.out, "also: %s\n", reports.Finding{Record: reports.Record{Finding: f.Finding}}.Heading())
		return err
	}
	p.inFull = true
	printable.Fprintf(p.out, "\nseed %s failed (%s with this failure):\n", f.Original.Seed, count(f.Variants, "run"))
	report := reportOf(f, dir)
	if !p.verbose {
		report.MoreCommands = slices.DeleteFunc(report.MoreCommands, func(c reports.Detail) bool { return c.Label == toStop })
	}
	if err := regression.WriteFailure(p.out, report, p.verbose); err != nil {
		return err
	}
	if p.verbose || reportdir.MayBeLost() {
		_, err = printable.Fprintf(p.out, "  In one line:   %s\n", inOneLine(f))
	}
	return err
}

// inOneLine is the plan of a finding for a log, or why that would not do.
func inOneLine(f hunt.Found) string {
	if d, fromFile := source(f.Scenario); fromFile && !d.runsPrograms() {
		return "none, because the scenario is a file; keep the directory"
	}
	line, long := f.Repro(packageOf(f.Scenario)).Line()
	if long {
		return fmt.Sprintf("too long (%d bytes); keep the directory", len(line))
	}
	return line
}

// summaryLine is the last JSON line of a hunt.
type summaryLine struct {
	Type string `json:"type"`
	hunt.Summary
	Decision verdict.Verdict `json:"decision"`
	// RunsByPurpose counts all requests of the workers, so it depends on their number. A merge has none.
	RunsByPurpose map[string]int `json:"runs_by_purpose,omitempty"`
}

func lineOfSummary(s hunt.Summary) summaryLine {
	return summaryLine{Type: "summary", Summary: s, Decision: s.Verdict()}
}

func told(found []hunt.Found) (all []hunt.Told) {
	for _, f := range found {
		all = append(all, f.Told())
	}
	return all
}

func (p *printer) end(r *regression.Result, program hunt.Program, taught group, interrupted bool) {
	s, found := r.Seeds.Summary, told(r.Seeds.Found)
	activity := p.config.Pool.Lab.Activity()
	if p.json {
		line := lineOfSummary(s)
		line.RunsByPurpose = activity.ByPurpose
		printJSON(p.c, line)
		return
	}
	p.clearProgress()
	if interrupted {
		fmt.Fprintln(p.out, "\ninterrupted: the results cover the seeds that finished")
	}
	own := group{found: found, failing: s.Failing, seeds: s.Seeds}
	if len(taught.found) > 0 {
		own.title = "go-zookeeper/zk's Lock"
	}
	if p.verbose {
		fmt.Fprintln(p.out, activity.Purposes())
		printAccount(p.out, program, p.speed(s, time.Duration(s.WallNS)), s, found)
		printCode(p.out, s.Code, math.MaxInt)
		printFindings(p.out, own, taught)
		return
	}
	if isPass(r, taught) {
		p.pass(r)
		return
	}
	switch {
	case len(p.list) > 0, len(found) == 1 && len(taught.found) == 0 && !p.config.KeepGoing: // a table would repeat the reports
		printable.Fprintf(p.out, "  Signature:     %s\n", found[0].Finding.Signature)
		_ = reports.List(p.out, p.list) // like the lines around it
	default:
		printFindings(p.out, own, taught)
	}
	printBrief(p.out, s, own.title, p.config.KeepGoing)
}

// pass prints what a test would.
func (p *printer) pass(r *regression.Result) {
	s, pass := r.Seeds.Summary, r.Pass()
	printWarnings(p.out, slices.Concat(s.Warnings, pass.Warnings), false)
	fmt.Fprintf(p.out, "\n%s (%.1fs)\n%s\n", pass.Headline, time.Duration(s.WallNS).Seconds(), strings.Join(pass.Lines, "\n"))
	if s.Code != nil {
		printCode(p.out, s.Code, briefBranches)
	}
}

func isPass(r *regression.Result, taught group) bool {
	return len(r.Seeds.Found)+len(taught.found) == 0 && r.Status == verdict.Pass
}

// overview leaves the page of the hunt.
func (p *printer) overview(r *regression.Result, program hunt.Program, taught group, interrupted bool) {
	o := overviewOf(program, r.Seeds.Summary, told(r.Seeds.Found))
	o.Planted = taught.entries()
	if isPass(r, taught) {
		r.Pass().AddTo(o)
	}
	if interrupted {
		o.Doubts = append(o.Doubts, "it was interrupted")
	}
	leaveOverview(p.c, p.dir, o)
}

func isTerminal(f *os.File) bool {
	info, err := f.Stat()
	return err == nil && info.Mode()&os.ModeCharDevice != 0
}

package main

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/correct"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/faults/races"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
	"github.com/zoobreak/zoobreak/sim/fault/lostreply"
)

// printSummary shows a whole campaign: what was run, what really happened to whom, how far a clean result
// reaches, and what was found.
func printSummary(w io.Writer, p hunt.Program, speed string, s hunt.Summary, found []hunt.Told) {
	printAccount(w, p, speed, s, found)
	printFindings(w, group{found: found, failing: s.Failing, seeds: s.Seeds})
}

// printAccount shows all of it but what was found. What is about the servers, and the results matrix, are only for built-in scenarios.
func printAccount(w io.Writer, p hunt.Program, speed string, s hunt.Summary, found []hunt.Told) {
	isBuiltIn := areBuiltIn(p.Scenarios)
	printSeen(w, s)
	printWarnings(w, s.Warnings, true)
	printable.Fprintf(w, "\n%s\n", speed)
	t := tabwriter.NewWriter(w, 2, 0, 2, ' ', 0)
	printVerdicts(t, s)
	printAccepted(t, s)
	printChecks(t, s, isBuiltIn)
	printMeasured(t, s)
	printFaults(t, s)
	if isBuiltIn {
		printThreats(t, s)
		printPatterns(t, s)
		printMarks(t, s)
	}
	t.Flush()
	if isBuiltIn {
		printRecovery(w, s)
	}
	fmt.Fprintln(w)
	printScope(w, s)
	printAimed(w, s, true)
	if isBuiltIn {
		s.VerdictCard(found).Write(w)
	} else if s.Findings == 0 {
		fmt.Fprintln(w, s.VerdictCard(nil).Bound())
	}
	printGaps(w, s)
}

// printBrief is the short summary of a hunt that did not pass: the verdicts, and whatever limits what they prove. Subject names what was hunted, if
// the table above it has other findings too. Code coverage means little for a hunt that stopped at its first finding.
func printBrief(w io.Writer, s hunt.Summary, subject string, keptGoing bool) {
	if subject != "" {
		fmt.Fprintln(w, "class: a bug can be prevented by code or configuration; a limitation is inherent in the design; misuse relies on what is not guaranteed")
		fmt.Fprint(w, tourLegend)
	}
	printSeen(w, s)
	printWarnings(w, s.Warnings, false)
	var verdicts []string
	for _, v := range []struct{ verdict, meaning string }{
		{"pass", "passed"}, {"fail", "failed"}, {"accepted", "had only accepted findings"},
		{"vacuous", "tested nothing (nothing to check, or no fault fired)"}, {"unknown", "undecided"},
	} {
		if n := s.Verdicts[v.verdict]; n > 0 {
			verdicts = append(verdicts, fmt.Sprint(n, " ", v.meaning))
		}
	}
	runs := regression.Extent(s)
	if subject != "" {
		runs += " of " + subject
	}
	printable.Fprintf(w, "\n%s in %.1fs: %s\n", runs, time.Duration(s.WallNS).Seconds(), cmp.Or(strings.Join(verdicts, ", "), "no verdict"))
	t := tabwriter.NewWriter(w, 2, 0, 2, ' ', 0)
	printAccepted(t, s)
	t.Flush()
	if s.Findings == 0 {
		printScope(w, s)
		printAimed(w, s, false)
		fmt.Fprintln(w, s.VerdictCard(nil).Bound())
	}
	if why := regression.StoppedEarly(s, keptGoing); why != "" {
		fmt.Fprintln(w, why)
	} else if s.Stopped == hunt.AtFinding {
		fmt.Fprintln(w, "--keep-going looks for more findings, and -v prints more.")
	}
	if s.Findings > 0 && !keptGoing || s.Runs > 0 && s.Unknown == s.Runs { // what it has not covered is then no news
		s.Hollow = nil
	}
	printGaps(w, s)
	if s.Runs > 0 && s.Vacuous == s.Runs && s.Examined["processes"] > 0 {
		fmt.Fprintln(w, "A program is checked only if it uses the servers or prints declarations, such as \"zoobreak: acquired\": see docs/programs.md.")
	}
	switch {
	case s.Code == nil:
	case s.Findings == 0:
		printCode(w, s.Code, briefBranches)
		fmt.Fprintln(w)
	case keptGoing:
		printCode(w, s.Code, 0)
		fmt.Fprintln(w)
	}
}

// printSeen begins the summary of a hunt that found nothing with what its programs declared.
func printSeen(w io.Writer, s hunt.Summary) {
	if s.Recipes != nil && s.Findings == 0 && s.Unknown < s.Runs {
		fmt.Fprintf(w, "\n%s\n", regression.Seen(s))
	}
}

// printWarnings comes before the verdicts, because a warning limits what the rest of it means.
func printWarnings(w io.Writer, all []reports.Warning, verbose bool) {
	for _, x := range (&regression.Test{Verbose: verbose}).Shown(all...) {
		fmt.Fprintf(w, "\nwarning: %s\n", strings.Join(regression.WarningLines(x, verbose), "\n"))
	}
}

// printScope says what a hunt that found nothing has checked of real processes.
func printScope(w io.Writer, s hunt.Summary) {
	for _, line := range s.Scope.Lines() {
		printable.Fprintf(w, "%s\n", line)
	}
}

// printAimed says which steps of a recipe have met which caveats, and which races were run.
func printAimed(w io.Writer, s hunt.Summary, verbose bool) {
	for _, line := range slices.Concat(caveats.Lines(s.Aimed, verbose), races.Lines(s.Orders, verbose), regression.ThreadLines(s, verbose), lostreply.Lines(s.Writes, verbose)) {
		printable.Fprintf(w, "%s\n", line)
	}
}

// printGaps says what was to be tested and was not.
func printGaps(w io.Writer, s hunt.Summary) {
	for _, u := range s.Undecided {
		for _, line := range u.Lines() {
			printable.Fprintf(w, "%s\n", line)
		}
	}
	if s.Missing > 0 {
		printable.Fprintf(w, "incomplete: %d runs have no result\n", s.Missing)
		fmt.Fprint(w, regression.LeftOut(s))
	}
	for _, sweep := range s.Sweeps {
		printable.Fprintf(w, "crash sweep of %s: %s\n", sweep.Scenario, sweep)
	}
	printNeverHeld(w, s.Declared)
	for _, u := range verdict.FaultsOf(s.Results()).Unfired() {
		if !u.Vacuous && s.Findings == 0 && s.Unknown < s.Runs {
			printable.Fprintf(w, "not tested: %s\n", u)
		}
	}
	for _, m := range verdict.FaultsOf(s.Results()).Missed() {
		if s.Findings == 0 && s.Unknown < s.Runs {
			printable.Fprintf(w, "hardly tested: %s\n", m)
		}
	}
	for _, h := range s.Hollow {
		printable.Fprintf(w, "not tested: %s\n", h)
	}
}

func printVerdicts(w io.Writer, s hunt.Summary) {
	for _, v := range []struct{ verdict, told string }{
		{"pass", "pass"}, {"fail", "fail"}, {"accepted", "have only accepted findings"}, {"vacuous", "test nothing"}, {"unknown", "are undecided"},
	} {
		if n := s.Verdicts[v.verdict]; n > 0 {
			printable.Fprintf(w, "runs that %s\t%d\n", v.told, n)
		}
	}
	if s.Canary != nil {
		printable.Fprintf(w, "canary\t%s\n", s.Canary)
	}
}

// printAccepted says how often an acceptance was needed. One that never was hides what may come.
func printAccepted(w io.Writer, s hunt.Summary) {
	for _, rule := range sorting.Keys(s.Accepted) {
		if n := s.Accepted[rule]; n > 0 {
			printable.Fprintf(w, "accepted %s\tviolated in %s\n", rule, count(n, "run"))
		} else if s.Findings == 0 { // a finding ends runs and seeds before they could need it
			printable.Fprintf(w, "accepted %s\tnever violated here; remove it, or it will hide a future failure\n", rule)
		}
	}
}

func printChecks(w io.Writer, s hunt.Summary, ofServers bool) {
	printable.Fprintf(w, "\ncheck\texamined\n")
	for _, name := range sorting.Keys(s.Examined) {
		if !ofServers && reports.IsServerCheck(name) {
			continue
		}
		if purpose := correct.Checker(name); purpose != "" && len(s.Endings) > 0 {
			printable.Fprintf(w, "%s\t%d\t%s\n", name, s.Examined[name], purpose)
		} else {
			printable.Fprintf(w, "%s\t%d\n", name, s.Examined[name])
		}
	}
}

// printThreats counts the preconditions of the rules, and names those that were never reached.
func printThreats(w io.Writer, s hunt.Summary) {
	occurred, never := s.Endangered()
	printable.Fprintf(w, "\nprecondition of a rule\treached\n")
	for _, name := range occurred {
		printable.Fprintf(w, "%s\t%d\n", correct.Precondition(name), s.Threats[name])
	}
	if len(never) > 0 {
		fmt.Fprint(w, "\n", wrapped(printable.Line("preconditions never reached: "+correct.Preconditions(never))))
	}
}

// wrapped breaks a long line between words.
func wrapped(text string) (lines string) {
	at := 0
	for _, word := range strings.Fields(text) {
		switch {
		case at == 0:
		case at+1+len(word) > 110:
			lines, at = lines+"\n  ", 2
		default:
			lines, at = lines+" ", at+1
		}
		lines, at = lines+word, at+len(word)
	}
	return lines + "\n"
}

func printMeasured(w io.Writer, s hunt.Summary) {
	if len(s.Measured) == 0 {
		return
	}
	printable.Fprintf(w, "\nmeasured\tsamples\tmedian up to\t99 %% up to\tall up to\n")
	for _, name := range sorting.Keys(s.Measured) {
		m := s.Measured[name]
		printable.Fprintf(w, "%s\t%d\t%d\t%d\t%d\n", correct.Measure(name), m.Count(), m.Within(50), m.Within(99), m.Within(100))
	}
}

func printFaults(w io.Writer, s hunt.Summary) {
	if len(s.Faults) == 0 {
		return
	}
	printable.Fprintf(w, "\nfault\tplanned\tfired\thad an effect\trefused\n")
	for _, kind := range sorting.Keys(s.Faults) {
		t := s.Faults[kind]
		printable.Fprintf(w, "%s\t%d\t%d\t%d\t%d\n", kind, t.Armed, t.Fired, t.Mattered, t.Refused)
	}
}

func printPatterns(w io.Writer, s hunt.Summary) {
	if len(s.Patterns) == 0 {
		return
	}
	printable.Fprintf(w, "\nfault pattern\truns\tfired in\tfailed\tfindings\n")
	for _, name := range sorting.Keys(s.Patterns) {
		p := s.Patterns[name]
		printable.Fprintf(w, "%s\t%d\t%d\t%d\t%d\n", name, p.Runs, p.Fired, p.Failing, len(p.Findings))
	}
}

// printMarks names the marks that were missed: those that were reached are in the JSON.
func printMarks(w io.Writer, s hunt.Summary) {
	if len(s.Marks) == 0 {
		return
	}
	never := s.NeverReached()
	printable.Fprintf(w, "\nrare branches reached\t%d of %d\n", len(s.Marks)-len(never), len(s.Marks))
	for _, name := range never {
		printable.Fprintf(w, "never reached\t%s\n", name)
	}
}

// printRecovery shows how long the servers were without a leader, if they ever were.
func printRecovery(w io.Writer, s hunt.Summary) {
	if len(s.Recovery) > 0 {
		fmt.Fprintln(w)
		s.Recovery.Write(w)
	}
}

// count says how many there are of something.
func count(n int, what string) string {
	switch {
	case n == 1:
	case strings.HasSuffix(what, "ch"):
		what += "es"
	default:
		what += "s"
	}
	return fmt.Sprintf("%d %s", n, what)
}

// group is findings that belong together in a table.
type group struct {
	title   string // empty if it is the only one
	found   []hunt.Told
	failing map[string]int              // runs, by signature
	seeds   map[string][]scenarios.Seed // the first of these runs
}

func printFindings(w io.Writer, groups ...group) {
	groups = slices.DeleteFunc(groups, func(g group) bool { return len(g.found) == 0 })
	if len(groups) == 0 {
		return
	}
	var table strings.Builder
	t := tabwriter.NewWriter(&table, 2, 0, 2, ' ', 0)
	printable.Fprintf(t, "finding\tsignature\tclass\truns\tshrunk to\treplayed\tdirectory\n")
	for _, g := range groups {
		if g.title != "" {
			printable.Fprintf(t, "\t\t\t\t\t\t\n%s:\t\t\t\t\t\t\n", g.title) // cells, or the columns below would have widths of their own
		}
		for _, l := range regression.ListByCause(g.found) {
			f := g.found[l.Index]
			title := cmp.Or(f.Finding.Defect, fmt.Sprintf("%.60s", f.Finding.Headline), correct.Title(f.Finding.Rule), f.Finding.Rule)
			if l.First != l.Index {
				title = "  after the same faults"
			}
			printable.Fprintf(t, "%s\t%s\t%s\t%d\t%s, %s\t%d of %d\t%s\n",
				title, f.Finding.Signature, f.Finding.Class, g.failing[f.Finding.Signature], count(f.Size.Faults, "fault"), count(f.Size.Ops, "operation"), f.Reproduced, f.Of, f.Dir)
		}
	}
	t.Flush()
	fmt.Fprintln(w)
	for line := range strings.Lines(table.String()) {
		fmt.Fprintln(w, strings.TrimRight(line, " \n"))
	}
	for _, g := range groups {
		printSeeds(w, g)
	}
}

// printSeeds lists the seeds of each signature, so that each failure can be run by itself.
func printSeeds(w io.Writer, g group) {
	const most = 10
	for _, f := range g.found {
		signature := f.Finding.Signature
		var seeds []string
		for _, seed := range g.seeds[signature][:min(most, len(g.seeds[signature]))] {
			seeds = append(seeds, seed.String())
		}
		if len(g.seeds[signature]) > most {
			seeds = append(seeds, "...")
		}
		if len(seeds) > 0 {
			printable.Fprintf(w, "seeds of %s: %s\n", signature, strings.Join(seeds, " "))
		}
	}
}

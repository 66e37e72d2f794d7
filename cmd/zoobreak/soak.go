package main

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/catalogue"
	"github.com/zoobreak/zoobreak/scenarios/course"
	"github.com/zoobreak/zoobreak/sim/fault/defaults"
)

// soakFlags are the command's flags as given.
type soakFlags struct {
	ledger string
	seeds  uint64
	out    string
	report bool
}

func soakCommand() *cobra.Command {
	var f soakFlags
	c := &cobra.Command{
		Use: "soak [SCENARIO...]", Short: "Run new seeds twice each, and record the totals in a ledger",
		Long: `Soak runs the seeds that follow those in the ledger, each twice as doctor does, and appends the result.
Ledger lines count only while the source that the runs depend on is unchanged, so run it in a checkout of
zoobreak, built from that checkout. Without arguments it runs every deterministic scenario that has faults.`,
		RunE: func(c *cobra.Command, args []string) error { return soak(c, args, f) },
	}
	c.Flags().StringVar(&f.ledger, "ledger", filepath.Join("testdata", "soak.jsonl"), "the ledger `file`")
	c.Flags().Uint64Var(&f.seeds, "seeds", 1000, "`number` of seeds to add for each scenario")
	c.Flags().StringVar(&f.out, "out", defaultOut, "`directory` for findings")
	c.Flags().BoolVar(&f.report, "report", false, "print the ledger's totals for this source, and run nothing")
	return c
}

func soak(c *cobra.Command, args []string, f soakFlags) error {
	chosen, err := soakable(args)
	if err != nil {
		return err
	}
	if f.seeds == 0 {
		return usage("--seeds is 0; it must be at least 1")
	}
	l, err := hunt.LoadLedger(f.ledger)
	if err != nil {
		return usage("%v", err)
	}
	codes := make([]string, len(chosen)) // now: a soak takes hours, and its program has nothing that is edited meanwhile
	for i, s := range chosen {
		if codes[i], err = sourceOf(s); err != nil {
			return err
		}
	}
	if !f.report {
		if l, err = addTo(c, l, chosen, codes, f); err != nil {
			return err
		}
	}
	return reportSoak(c, l, chosen, codes)
}

// soakable are the scenarios named, or all exact ones with faults.
func soakable(args []string) (chosen []*scenarios.Scenario, err error) {
	all, err := patients(args)
	for _, s := range all {
		switch {
		case s.Exact() && (len(args) > 0 || s.Faults.Max > 0):
			chosen = append(chosen, s)
		case !s.Exact():
			return nil, usage("scenario %s is not deterministic: equal seeds may run differently, so a ledger of them means nothing", s.Name)
		}
	}
	return chosen, err
}

// addTo soaks each scenario, and saves the ledger after each.
func addTo(c *cobra.Command, l hunt.Ledger, chosen []*scenarios.Scenario, codes []string, f soakFlags) (hunt.Ledger, error) {
	one, err := newPool(2, "GOMAXPROCS=1")
	if err != nil {
		return l, err
	}
	defer one.Close()
	two, err := newPool(2, "GOMAXPROCS=2")
	if err != nil {
		return l, err
	}
	defer two.Close()
	ctx, stop := untilInterrupt(one, two)
	defer stop()
	at := commit()
	for i, s := range chosen {
		p := &printer{c: c, out: c.OutOrStdout(), dir: f.out, json: asJSON(c), status: newStatusLine(), verbose: true, started: time.Now()}
		cfg := hunt.Config{Confirm: defaults.Confirmations, Shrink: regression.HuntCommand.Shrink, Canary: defaults.CanaryRuns, Listen: hunt.Listener{Progress: p.progress, Finding: p.finding}}
		first := l.Next(s.Name)
		line, err := hunt.Soak(ctx, s, first, first+f.seeds-1, [2]*worker.Pool{one, two}, cfg)
		if err == nil || line.Violations+line.Mismatches > 0 { // bad news is kept, however the soak has ended
			line.Date, line.Commit, line.Code = time.Now().UTC().Format(time.DateOnly), at, codes[i]
			l = append(l, line)
			err = errors.Join(err, l.Save(f.ledger))
		}
		if err != nil {
			return l, internal(err)
		}
	}
	return l, nil
}

// soakLine is the JSON line of a scenario.
type soakLine struct {
	Type string `json:"type"`
	hunt.Soaked
	Bound float64 `json:"bound"` // 95 % confidence that no violation is more probable in a run
}

// reportSoak tells what the ledger knows of the chosen scenarios as they are now.
func reportSoak(c *cobra.Command, l hunt.Ledger, chosen []*scenarios.Scenario, codes []string) error {
	var all []hunt.Soaked
	for i, s := range chosen {
		sum, known := l.Of(s.Name, codes[i])
		if !known {
			sum.Scenario = s.Name
		}
		all = append(all, sum)
	}
	if !asJSON(c) {
		printSoak(c.OutOrStdout(), l, all)
		return exitWithEach(all)
	}
	for _, s := range all {
		if s.Last == 0 {
			continue
		}
		if err := printJSON(c, soakLine{"soak", s, s.Bound()}); err != nil {
			return err
		}
	}
	return exitWithEach(all)
}

func printSoak(w io.Writer, l hunt.Ledger, all []hunt.Soaked) {
	t := tabwriter.NewWriter(w, 2, 0, 2, ' ', 0)
	fmt.Fprintln(t, "scenario\tseeds\tevents\tviolations\tunknown\tvacuous\tmismatches\t95 % bound\tcommit")
	var seeds uint64
	for _, s := range all {
		if s.Last == 0 {
			fmt.Fprintf(t, "%s\t0\t\t\t\t\t\t\tnone for the current source\n", s.Scenario)
			continue
		}
		seeds += s.Seeds() - s.Once
		fmt.Fprintf(t, "%s\t%d\t%d\t%d\t%d\t%d\t%d\t%.2g\t%.10s\n", s.Scenario, s.Seeds(), s.Events, s.Violations, s.Unknown, s.Vacuous, s.Mismatches, s.Bound(), s.Commit)
	}
	t.Flush()
	for _, s := range all {
		for _, h := range s.Hollow {
			fmt.Fprintf(w, "vacuous: %s: %s\n", s.Scenario, h)
		}
	}
	fmt.Fprintf(w, "%d seeds in all, each run twice\n", seeds)
	ever, violations, mismatches := l.Ever()
	fmt.Fprintf(w, "%d distinct seeds over all versions of the source: %s, %s\n", ever, count(violations, "violation"), count(mismatches, "mismatch"))
}

// commit returns the commit of the checkout, and says so if that is not all there is. The
// hash of the source is what counts: this is for people.
func commit() string {
	head, err := exec.Command("git", "describe", "--always", "--dirty", "--abbrev=40", "--exclude=*").Output()
	if err != nil {
		return "unknown"
	}
	return strings.TrimSpace(string(head))
}

// sourceOf hashes the source on which the runs of a scenario depend: every package of this
// module below it or below the worker, which has judges of its own, the versions of the modules that those import,
// and that of the language; and its plans, since it may be of a file. What
// go.mod requires for anything else does not count.
func sourceOf(s *scenarios.Scenario) (string, error) {
	of := "github.com/zoobreak/zoobreak/scenarios"
	switch {
	case s.Service != nil && s.Name == "register":
		of = "github.com/zoobreak/zoobreak/scenarios/register"
	case slices.ContainsFunc(catalogue.All(), func(c *scenarios.Scenario) bool { return c.Name == s.Name }):
		of = "github.com/zoobreak/zoobreak/scenarios/catalogue"
	case slices.ContainsFunc(course.All(), func(c *scenarios.Scenario) bool { return c.Name == s.Name }):
		of = "github.com/zoobreak/zoobreak/scenarios/course"
	}
	const needs = `{{with .Module}}{{if .Main}}go {{.GoVersion}}{{"\n"}}{{range $.GoFiles}}file {{$.Dir}}/{{.}}{{"\n"}}{{end}}{{else}}module {{.Path}} {{.Version}}{{"\n"}}{{end}}{{end}}`
	cmd := exec.Command("go", "list", "-deps", "-f", needs, of, "github.com/zoobreak/zoobreak/hunt/worker")
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	if err != nil {
		return "", usage("soak needs the go command, and must run in a checkout of zoobreak: go list: %v", err)
	}
	root, err := exec.Command("go", "env", "GOMOD").Output()
	if err != nil {
		return "", internal(err)
	}
	var files, versions []string
	for line := range strings.Lines(string(out)) {
		line = strings.TrimSpace(line)
		if name, is := strings.CutPrefix(line, "file "); is {
			files = append(files, name)
		} else if line != "" {
			versions = append(versions, line)
		}
	}
	sorting.Values(versions)
	return hashSource(filepath.Dir(strings.TrimSpace(string(root))), files, append(slices.Compact(versions), hunt.Fingerprint(s)))
}

// hashSource hashes files by name, below root, and content, and the versions of what they are built with.
func hashSource(root string, names, versions []string) (string, error) {
	h := sha256.New()
	fmt.Fprintln(h, strings.Join(versions, "\n"))
	for _, name := range names {
		data, err := os.ReadFile(name)
		if err != nil {
			return "", internal(err)
		}
		short, err := filepath.Rel(root, name)
		if err != nil {
			return "", internal(err)
		}
		fmt.Fprintf(h, "%s %d\n", filepath.ToSlash(short), len(data))
		h.Write(data)
	}
	return fmt.Sprintf("%x", h.Sum(nil)[:8]), nil
}

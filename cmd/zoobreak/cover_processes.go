package main

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"sync"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/codecov"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/sim/host/cover"
)

// coverageFolder, below --out, has the data files. In the project they would change the runs of a program that lists it.
const coverageFolder = "coverage"

// coversProcesses reports whether the setting cover is about the user's programs, and not about zoobreak's own code. On its
// own, the flag means the latter unless a command names Java, Python, or a Go program that was built with -cover.
func (f huntFlags) coversProcesses(hunted []*scenarios.Scenario) bool {
	if f.set.Origin("cover").Source == settings.Flag && len(f.test.folders) == 0 && !slices.ContainsFunc(hunted, namesMeasurable) {
		return false
	}
	return f.set.Cover && !f.all && slices.ContainsFunc(hunted, hasUsersPrograms)
}

var javaOrPython = regexp.MustCompile(`(^|[/\s])(java|python[\d.]*|pytest)(\s|$)|\.(py|jar)\b`)

func namesMeasurable(s *scenarios.Scenario) bool {
	return slices.ContainsFunc(commandsOf(s), func(c *scenarios.Command) bool {
		return slices.ContainsFunc(c.Args, javaOrPython.MatchString) || cover.IsCoveredGo(c.Args, c.Dir)
	})
}

func hasUsersPrograms(s *scenarios.Scenario) bool {
	d, _ := source(s)
	return d.Scenario != nil && len(commandsOf(s)) > 0
}

func commandsOf(s *scenarios.Scenario) (all []*scenarios.Command) {
	roles := s.Roles
	if s.Service != nil {
		roles = slices.Concat(roles, s.Service.Roles)
	}
	for _, r := range roles {
		if r.Command != nil {
			all = append(all, r.Command)
		}
	}
	return all
}

// huntAndCover is hunt.Hunt. If that finds nothing, it repeats the runs to measure their coverage, and announces that first.
func (f huntFlags) huntAndCover(ctx context.Context, cfg hunt.Config, announce func(string)) (hunt.Summary, []hunt.Found, error) {
	if !f.coversProcesses(cfg.Scenarios) {
		return hunt.Hunt(ctx, cfg)
	}
	recorded := cfg.Pool.Lab.RecordSeeds()
	summary, found, err := hunt.Hunt(ctx, cfg)
	if err != nil || ctx.Err() != nil || summary.Findings > 0 {
		return summary, found, err
	}
	var runs []trial.Trial
	for _, t := range recorded() {
		runs = append(runs, trial.New(t.Of.Name, trial.Source{Seed: t.Seed, Plan: t.Plan}, trial.Sample))
	}
	announce(fmt.Sprintf("repeating %s to measure their coverage", count(len(runs), "run")))
	code, err := f.measure(ctx, cfg.Scenarios, runs)
	if err == nil && len(code.Packages) == 0 {
		err = errors.New("no JVM or Python was measured, and no Go program that was built with -cover; " +
			"a JVM or Python in a container, or a Python with -E, -I or -S, cannot be")
	}
	if err != nil {
		code = codeCoverageOf([]cover.Result{{Language: "your programs", Err: err}})
	}
	summary.Code = code
	return summary, found, nil
}

func (f huntFlags) measure(ctx context.Context, hunted []*scenarios.Scenario, runs []trial.Trial) (*reports.CodeCoverage, error) {
	target, name := f.coverTarget(hunted)
	dir := filepath.Join(f.out, coverageFolder)
	if err := hunt.MakeOut(f.out); err != nil {
		return nil, err
	}
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return nil, err
	}
	session, err := cover.Begin(ctx, target)
	if err != nil {
		return nil, err
	}
	defer session.Close()
	if !session.IsFutile() {
		if err := repeatRuns(ctx, runs, f.set.Workers, session.Env()); err != nil {
			return nil, err
		}
	}
	code := codeCoverageOf(session.Results(ctx, dir, name))
	ofGo, err := goCoverageOf(session, target.Dirs[0], filepath.Join(dir, name+".out"))
	if err != nil {
		ofGo = codeCoverageOf([]cover.Result{{Language: "Go", Err: err}})
	}
	code.Packages, code.Unreached = append(code.Packages, ofGo.Packages...), append(code.Unreached, ofGo.Unreached...)
	return code, nil
}

// goCoverageOf finds the sources from a directory, and also writes a profile for go tool cover.
func goCoverageOf(session *cover.Session, dir, profile string) (*reports.CodeCoverage, error) {
	programs, err := session.GoPrograms()
	if len(programs) == 0 {
		return &reports.CodeCoverage{}, err
	}
	var samples []codecov.Sample
	for _, p := range programs {
		if p.Problem != "" {
			return nil, fmt.Errorf("a program of %s cannot be measured: %s", p.Module, p.Problem)
		}
		if err := codecov.Supported(p.Release); err != nil {
			return nil, err
		}
		samples = append(samples, codecov.Sample(p.Coverage))
	}
	tally, err := codecov.TallyOfSamples(samples, dir)
	if err != nil {
		return nil, err
	}
	return tally.Report(), ownfiles.WriteFile(profile, tally.Profile())
}

// coverTarget also returns a name that is the same for each hunt of one test, so that new data replaces the old.
func (f huntFlags) coverTarget(hunted []*scenarios.Scenario) (t cover.Target, name string) {
	identity := ""
	for _, s := range hunted {
		t.Packages = append(t.Packages, settingsOf(s).Packages...)
		identity += s.Name
		for _, c := range commandsOf(s) {
			dir, _ := filepath.Abs(c.Dir) // without a working directory no source is found
			t.Commands, t.Dirs = append(t.Commands, c.Args[:min(len(c.Args), 1)]...), append(t.Dirs, dir)
			identity += fmt.Sprint(c.Args)
		}
	}
	if f.test.name != "" {
		identity = f.test.name + f.test.folders[0]
	}
	return t, fmt.Sprintf("zoobreak-%.6x", sha256.Sum256([]byte(identity)))
}

// repeatRuns returns when the workers have ended, and so have written all their data.
func repeatRuns(ctx context.Context, runs []trial.Trial, workers int, env string) error {
	pool, err := newPool(workers, env)
	if err != nil {
		return err
	}
	defer pool.Close()
	defer context.AfterFunc(ctx, pool.Interrupt)()
	pool.NoAudits = true
	queue := make(chan trial.Trial, len(runs))
	for _, q := range runs {
		queue <- q
	}
	close(queue)
	errs := make([]error, workers)
	var wg sync.WaitGroup
	for i := range workers {
		wg.Go(func() {
			for q := range queue {
				errs[i] = repeatRun(pool, q)
				if errs[i] != nil {
					return
				}
			}
		})
	}
	wg.Wait()
	return cmp.Or(errs...)
}

// repeatRun ignores the verdict. But a program that cannot start with the tools would seem to reach nothing.
func repeatRun(pool *worker.Pool, q trial.Trial) error {
	out, err := pool.Run(q)
	if err == nil && out.Setup != nil {
		return fmt.Errorf("a measured run cannot start: %s", out.Setup.What())
	}
	return err
}

func codeCoverageOf(results []cover.Result) *reports.CodeCoverage {
	code := &reports.CodeCoverage{}
	for _, r := range results {
		row := reports.PackageCoverage{Path: r.Language, ErrorBranches: len(r.Handlers), DataFile: r.DataFile}
		if r.Err != nil {
			row.NoSource, row.DataFile = r.Err.Error(), ""
		}
		for _, h := range r.Handlers {
			if h.Entered {
				row.ErrorBranchesReached++
				continue
			}
			code.Unreached = append(code.Unreached, reports.ErrorBranch{
				Package: r.Language, File: h.File, Line: h.Line, Function: h.Function, Code: h.Code, FunctionRan: h.FunctionRan,
			})
		}
		code.Packages = append(code.Packages, row)
	}
	return code
}

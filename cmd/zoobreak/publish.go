package main

import (
	"cmp"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/reportdir"
	"github.com/zoobreak/zoobreak/reports"
)

// saveFound writes a finding's directory, its data before anything is rendered from it.
func saveFound(f hunt.Found, out string) (dir string, err error) { return publish(f, out, true) }

// publish is saveFound, with or without the files of the plots, which take longest.
func publish(f hunt.Found, out string, withPlots bool) (dir string, err error) {
	return new(publisher).publish(f, out, withPlots)
}

// publisher writes the findings of a hunt. Those of one run share its files, which are written and read back only once.
type publisher struct {
	recent []savedRun
	whereabouts
}

// recentRuns bounds the histories that a publisher keeps in memory.
const recentRuns = 3

// savedRun is a run whose files are in the directory of a finding.
type savedRun struct {
	outcome *outcome.Outcome
	dir     string
	history fs.FileInfo     // shows whether that directory has been replaced since
	opened  reports.Finding // as it was read from there
}

func (p *publisher) publish(f hunt.Found, out string, withPlots bool) (dir string, err error) {
	dir = filepath.Join(out, f.Name())
	f.Package, f.Arguments = packageOf(f.Scenario), argumentsOf(f)
	if len(f.Arguments) > 0 && (f.Command == "" || f.Test == "") { // a framework's test keeps its own command
		f.Command = withPrograms(replayOf(dir, f.Scenario.Tier()), f.Scenario, f.Outcome).String()
	}
	p.recent = slices.DeleteFunc(p.recent, func(r savedRun) bool { return r.dir == dir })
	for _, r := range p.recent {
		if r.outcome == f.Outcome && r.share(f, out, withPlots) == nil { // otherwise it gets files of its own
			return dir, nil
		}
	}
	r := savedRun{outcome: f.Outcome, dir: dir}
	var unrendered error // the data is saved all the same
	dir, err = f.Publish(out, func(staged string) error {
		if err := cmp.Or(keepScenario(f.Scenario, staged), saveOutput(f.Outcome, staged)); err != nil {
			return err
		}
		r.history, _ = os.Stat(filepath.Join(staged, hunt.HistoryFile)) // a worker that crashes leaves none
		r.opened, unrendered = renderReports(staged, r.dir, p.whereabouts, plotsIf(withPlots, reportdir.Plots))
		return nil
	})
	if err == nil && unrendered == nil && r.history != nil {
		p.recent = append(p.recent[max(0, len(p.recent)+1-recentRuns):], r)
	}
	return dir, cmp.Or(err, unrendered)
}

// share writes the directory of another finding of the run. It fails on a file system without hard links.
func (r savedRun) share(f hunt.Found, out string, withPlots bool) error {
	f.LinksRun = true
	_, err := f.Publish(out, func(staged string) error {
		opened, err := hunt.Open(staged)
		if err := cmp.Or(err, keepScenario(f.Scenario, staged), r.linkInto(staged)); err != nil {
			return err
		}
		opened.ShareRun(r.opened)
		opened.OfHunt = r.opened.OfHunt
		_, err = renderOpened(opened, staged, filepath.Join(out, f.Name()), plotsIf(withPlots, reportdir.MissingPlots))
		return err
	})
	return err
}

func (r savedRun) linkInto(dir string) error {
	if err := reportdir.LinkRun(r.dir, dir); err != nil {
		return err
	}
	now, err := os.Stat(filepath.Join(r.dir, hunt.HistoryFile))
	if err == nil && !(os.SameFile(now, r.history) && now.ModTime().Equal(r.history.ModTime())) {
		return errors.New("another hunt has replaced " + r.dir)
	}
	return err
}

package main

import (
	"path/filepath"
	"time"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/neighbors"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/internal/lib/cmdline"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/scenarios"
)

// neighborOptions returns the options for one saved plan. They show progress until done is called.
func neighborOptions(c *cobra.Command, s *scenarios.Scenario, path string, when neighbors.When) (o neighbors.Options, done func()) {
	if settingsOf(s).NoNeighbors {
		when = neighbors.Never
	}
	name := filepath.Base(path)
	if hunt.IsLine(path) {
		name = s.Name
	}
	status := newStatusLine()
	show := func(p neighbors.Progress) {
		status.show(time.Now(), func(time.Duration) string { return printable.Sprintf("%s: %s", name, p.String()) })
	}
	o = neighbors.Options{Scenario: s, When: when, Effort: neighbors.OfCommand, Progress: show, Hunt: huntOf(s, path).String()}
	o.Notice = func(line string) { printable.Fprintf(c.ErrOrStderr(), "zoobreak: note: %s: %s\n", name, line) }
	return o, status.clear
}

// huntOf returns the command that hunts the scenario of a saved plan.
func huntOf(s *scenarios.Scenario, plan string) cmdline.Command {
	d, fromFile := source(s)
	switch {
	case s.Test != nil:
		return zoobreak("hunt", cmdline.Path(plan))
	case fromFile && d.Scenario == read[programEnv].Scenario:
		return withPrograms(zoobreak("hunt"), s, nil)
	case fromFile:
		return zoobreak("hunt", d.named[len(d.named)-1]).With(flagsOf(s)...)
	}
	return zoobreak("hunt", s.Name).With(flagsOf(s)...)
}

// replayWithNeighbors runs the plan in a new process, and if it passes its neighbors. One that fails becomes the plan.
func (s *saved) replayWithNeighbors(c *cobra.Command, path string, flags replayFlags) (hunt.Classified, *neighbors.Evidence, error) {
	r, err := hunt.ReproOf(path)
	if err != nil {
		return hunt.Classified{}, nil, usage("%v", err)
	}
	o, done := neighborOptions(c, s.scenario, path, neighbors.IfSaved)
	o.Effort = neighbors.OfReplay
	var standing regression.Test
	_ = standing.AcceptStanding(hunt.Acceptances) // a broken file is no reason to refuse a replay
	o.Accepted = append(standing.Patterns(), expectations([]*scenarios.Scenario{s.scenario})...)
	o.Exact = neighbors.Exact{Fresh: true, History: true, Trace: flags.trace || flags.out != "", Until: flags.until}
	x, err := r.Check(c.Context(), s.pool, o)
	done()
	if err != nil {
		return x.Classified, nil, internal(err)
	}
	if s.record != nil {
		r.Inputs = s.record.Inputs // those of a finding have their names
	}
	if note := changedInputs(r, x.Exact); note != "" && flags.until == 0 {
		printable.Fprintf(c.ErrOrStderr(), "zoobreak: note: %s\n", note)
	}
	s.adopt(c, x.Replayed)
	if x.Plan != r.Plan && s.record != nil { // a neighbor may show the failure under another signature
		_, showsSaved := x.Outcome.Find(s.record.Finding.Signature)
		s.otherRule = !showsSaved && s.record.Finding.Rule != "" && s.record.Finding.Rule != x.Finding.Rule
		s.record.Finding.Signature = x.Finding.Signature
	}
	return x.Classified, x.Evidence, nil
}

// neighborsLine is the JSON line that follows the run of a replay whose neighbors were run.
type neighborsLine struct {
	Type  string     `json:"type"`
	State hunt.State `json:"state"`
	Says  string     `json:"says"`
	*neighbors.Evidence
}

// printEvidence ends the output of a replay. If a neighbor fails, a note has said so already.
func printEvidence(c *cobra.Command, x hunt.Classified, e *neighbors.Evidence) (err error) {
	switch {
	case e == nil:
	case asJSON(c):
		err = printJSON(c, neighborsLine{"neighbors", x.State, x.Says, e})
	case !e.Recurs():
		_, err = printable.Fprintf(c.OutOrStdout(), "%s: %s\n", x.State, x.Says)
	}
	return err
}

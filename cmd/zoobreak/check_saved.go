package main

import (
	"errors"
	"fmt"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/internal/lib/jsonplace"
	"github.com/zoobreak/zoobreak/scenarios"
)

// readSaved reads an outcome, and its history from the same file or from the file beside it.
func (r *recorded) readSaved(b []byte) error {
	o := &outcome.Outcome{}
	if err := (&jsonplace.Decoder{IgnoreCase: true, IgnoreUnknown: true}).Decode(b, o); err != nil {
		return fmt.Errorf("neither a history in JSON lines nor an outcome: %w", err)
	}
	if filepath.Base(r.file) == hunt.OutcomeFile {
		var err error
		if o, err = hunt.LoadOutcome(filepath.Dir(r.file)); err != nil {
			return err
		}
	}
	if o.History == nil {
		return errors.New("this JSON has no history; name the directory of a finding, or one written by run --out")
	}
	r.saved, r.log = o, o.History
	return nil
}

// checkSaved gives a saved run the verdict that replay would give it, or that of the named checkers alone.
func (r *recorded) checkSaved(c *cobra.Command, models []string) error {
	if err := invocationOf(r.saved).publish(); err != nil {
		return err
	}
	s, p, unknown := r.builtIn()
	switch {
	case len(models) > 0:
		return r.checkNamed(c, s, p, models)
	case unknown == nil:
		return r.report(c, scenarios.Recheck(s, p, r.saved))
	}
	test, err := openSaved(c, filepath.Dir(r.file), 1)
	if err != nil {
		return r.checkWithoutScenario(c, err)
	}
	defer test.pool.Close()
	t := trial.New(test.scenario.Name, trial.Source{Plan: test.plan.JSON()}, 0)
	t.Saved = r.saved
	o, err := test.pool.Run(t)
	if err != nil {
		return internal(err)
	}
	return r.report(c, o)
}

// builtIn returns the plan of the saved run and its scenario, unless only a test knows that scenario.
func (r *recorded) builtIn() (*scenarios.Scenario, *scenarios.Plan, error) {
	p, err := scenarios.ParsePlan(r.saved.Plan)
	if err != nil {
		return nil, nil, err
	}
	if err := besidePlan(r.file); err != nil {
		return nil, nil, err
	}
	s, err := find(p.Scenario)
	return s, p, err
}

// checkNamed runs the named checkers, configured as for the saved run where it had them. S is nil if it is unknown.
func (r *recorded) checkNamed(c *cobra.Command, s *scenarios.Scenario, p *scenarios.Plan, models []string) error {
	var all []checkers.Checker
	for _, name := range models {
		if s != nil {
			if own := s.CheckersFor(p).Named(name); own != nil {
				all = append(all, own)
				continue
			}
		}
		others, err := r.judges([]string{name})
		if err != nil {
			return err
		}
		all = append(all, others...)
	}
	return r.check(c, all)
}

// checkWithoutScenario applies the rules that hold for any history. They can show a failure, but never that the run passes.
func (r *recorded) checkWithoutScenario(c *cobra.Command, why error) error {
	general, err := r.judges(nil)
	if err != nil {
		return err
	}
	reason := fmt.Sprintf("the checkers of %s did not run: %v", r.saved.Scenario, why)
	return r.check(c, append(general, undecided("scenario", reason)))
}

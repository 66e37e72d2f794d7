package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios/campaign"
)

// outcomePath returns the outcome file of a finding's or a run's directory. Other paths are returned unchanged.
func outcomePath(path string) string {
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		return filepath.Join(path, campaign.OutcomeFile)
	}
	return path
}

// readSaved reads an outcome, and its history from the same file or from the file beside it.
func (r *recorded) readSaved(b []byte) error {
	o := &outcome.Outcome{}
	if err := json.Unmarshal(b, o); err != nil {
		return fmt.Errorf("neither lines of a history nor an outcome: %w", err)
	}
	if filepath.Base(r.file) == campaign.OutcomeFile {
		var err error
		if o, err = campaign.LoadOutcome(filepath.Dir(r.file)); err != nil {
			return err
		}
	}
	if o.History == nil {
		return errors.New("it is JSON and has no history; the directory of a finding, and of run --out, has one")
	}
	r.saved, r.log = o, o.History
	return nil
}

// checkSaved checks the history of a saved run.
func (r *recorded) checkSaved(c *cobra.Command, models []string) error {
	if s, err := find(r.saved.Scenario); err == nil && len(models) == 0 {
		return r.check(c, s.Checkers)
	}
	judges, err := r.judges(models)
	if err != nil {
		return err
	}
	return r.check(c, judges)
}

package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/scenarios"
)

func TestRefreshReplacesAPlanOnlyForItsOwnSignature(t *testing.T) {
	s, c := scenarios.Servers(), &cobra.Command{}
	c.SetContext(t.Context())
	now := outcome.Finding{Rule: "lost", Signature: "lost: a write"}
	found := hunt.Found{Scenario: s, Plan: s.Draw(1), Finding: now, Outcome: &outcome.Outcome{Checks: []outcome.Check{{Findings: []outcome.Finding{now}}}}}
	test := &regression.Test{Unmeasured: true, Repro: func(f hunt.Found) *hunt.Repro {
		return &hunt.Repro{Plan: f.Plan, Signature: f.Finding.Signature}
	}}
	for saved, replaced := range map[string]bool{now.Signature: true, "": true, "lost: an update": false} {
		var l keptLine
		l.File, l.Drifted = filepath.Join(t.TempDir(), "saved.json"), true
		require.NoError(t, (&plansFlags{refresh: true}).update(c, test, &l, &hunt.Repro{Signature: saved}, found))
		_, err := os.Stat(l.File)
		require.Equal(t, replaced, err == nil, saved)
		require.Equal(t, replaced, l.Refreshed, saved)
	}
}

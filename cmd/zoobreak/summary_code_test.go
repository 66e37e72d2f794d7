package main

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/reports"
)

func TestCodeCoverageAfterFindings(t *testing.T) {
	t.Parallel()
	brief := func(keptGoing bool) string {
		var out strings.Builder
		printBrief(&out, hunt.Summary{Runs: 9, Findings: 1, Code: &reports.CodeCoverage{
			Packages:  []reports.PackageCoverage{{Path: "shop/cart", Statements: 4, Reached: 3}},
			Unreached: []reports.ErrorBranch{{Package: "shop/cart", File: "checkout.go", Line: 7}},
		}}, "", keptGoing)
		return out.String()
	}
	require.Contains(t, brief(true), "shop/cart")
	require.NotContains(t, brief(true), "checkout.go", "the findings come first; the report has the branches")
	require.NotContains(t, brief(false), "shop/cart")
}

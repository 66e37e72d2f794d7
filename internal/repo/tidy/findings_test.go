package tidy

import (
	"go/parser"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOnlyTheJudgeRemovesFindings(t *testing.T) {
	r := loaded(t)
	imports, checked := r.Exports.Importer(r.Fset), 0
	for _, p := range r.Packages {
		if p.Path == judgePackage || !slices.ContainsFunc(p.Files, func(f File) bool { return f.Built }) {
			continue
		}
		typed, err := typeCheck(r.Fset, p, imports)
		require.NoError(t, err, p.Path)
		report(t, checkFindings(typed))
		checked++
	}
	require.Greater(t, checked, 100)
}

func TestWhatCountsAsRemovingAFinding(t *testing.T) {
	r := loaded(t)
	imports := r.Exports.Importer(r.Fset)
	for statement, removes := range map[string]bool{
		"o.Checks = append(o.Checks, c)":           false,
		"c.Findings[0].Detail = `more`":            false,
		"o.Checks = append(o.Checks[:0], c)":       true,
		"c.Reason, c.Findings = ``, nil":           true,
		"o.Verdict = outcome.Pass":                 true,
		"o.Settle(0)":                              true,
		"c.Settle()":                               false,
		"o.Checks[0] = c":                          true,
		"c.Findings[0].Class = outcome.Limitation": true,
	} {
		source := "package p\nimport `" + modulePrefix + "history/outcome`\nfunc f(o outcome.Outcome, c outcome.Check) {" + statement + "}"
		syntax, err := parser.ParseFile(r.Fset, "p.go", source, 0)
		require.NoError(t, err)
		typed, err := typeCheck(r.Fset, &Package{Path: "p", Files: []File{{Syntax: syntax, Built: true}}}, imports)
		require.NoError(t, err)
		require.Equal(t, removes, len(checkFindings(typed)) == 1, statement)
	}
}

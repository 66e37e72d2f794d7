package tidy

import (
	"go/parser"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOnlyTheAdapterKnowsThePool(t *testing.T) {
	r := loaded(t)
	imports, checked := r.Exports.Importer(r.Fset), 0
	for _, p := range r.Packages {
		if !slices.Contains(huntPackages, p.Path) {
			continue
		}
		typed, err := typeCheck(r.Fset, p, imports)
		require.NoError(t, err, p.Path)
		report(t, checkDoor(typed))
		checked++
	}
	require.Len(t, huntPackages, checked)
}

func TestWhatCountsAsKnowingThePool(t *testing.T) {
	r := loaded(t)
	imports := r.Exports.Importer(r.Fset)
	for statement, knows := range map[string]bool{
		"f(p)":                 false,
		"_ = worker.Cost{}":    false,
		"p.Close()":            true,
		"_ = p.Run":            true,
		"_ = p.Deadline":       true,
		"_ = worker.Request{}": true,
		"_ = private.Of(p)":    true,
	} {
		source := "package p\nimport (`" + modulePrefix + "hunt/worker`; `" + modulePrefix + "internal/lib/private`)\n" +
			"var _ private.Field[int]\nfunc f(p *worker.Pool) {" + statement + "}"
		syntax, err := parser.ParseFile(r.Fset, "p.go", source, 0)
		require.NoError(t, err)
		typed, err := typeCheck(r.Fset, &Package{Path: "p", Files: []File{{Syntax: syntax, Built: true}}}, imports)
		require.NoError(t, err)
		require.Equal(t, knows, len(checkDoor(typed)) == 1, statement)
	}
}

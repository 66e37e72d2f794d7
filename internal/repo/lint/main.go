package main

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"golang.org/x/tools/go/analysis"
	"golang.org/x/tools/go/analysis/checker"
	"golang.org/x/tools/go/analysis/suite/vet"
	"golang.org/x/tools/go/packages"
	"honnef.co/go/tools/simple"
	"honnef.co/go/tools/staticcheck"
	"honnef.co/go/tools/stylecheck"
	"honnef.co/go/tools/unused"
)

func main() {
	findings, err := lint("", os.Args[1:]...)
	if err != nil {
		fmt.Fprintln(os.Stderr, "lint:", err)
		os.Exit(2)
	}
	if len(findings) > 0 {
		fmt.Println(strings.Join(findings, "\n"))
		os.Exit(1)
	}
}

// lint returns the findings in the packages that the patterns name in a directory, one line each.
func lint(dir string, patterns ...string) (findings []string, err error) {
	roots, err := load(dir, patterns)
	if err != nil {
		return nil, err
	}
	graph, err := checker.Analyze(analyzers(), roots, nil)
	if err != nil {
		return nil, err
	}
	for _, a := range graph.Roots {
		if a.Err != nil {
			return nil, fmt.Errorf("%s: %w", a, a.Err)
		}
		for _, d := range a.Diagnostics {
			findings = append(findings, fmt.Sprintf("%s: %s (%s)", a.Package.Fset.Position(d.Pos), d.Message, a.Analyzer.Name))
		}
		if result, ok := a.Result.(unused.Result); ok {
			for _, o := range result.Unused {
				findings = append(findings, fmt.Sprintf("%s: %s %s is unused (%s)", o.DisplayPosition, o.Kind, o.Name, a.Analyzer.Name))
			}
		}
	}
	slices.Sort(findings)
	return findings, nil
}

func analyzers() []*analysis.Analyzer {
	all := append([]*analysis.Analyzer{unused.Analyzer.Analyzer}, vet.Suite...)
	for _, a := range slices.Concat(simple.Analyzers, staticcheck.Analyzers, stylecheck.Analyzers) {
		if !a.Doc.NonDefault {
			all = append(all, a.Analyzer)
		}
	}
	return all
}

// load returns each package once, with its tests if it has any, so that code that only tests use counts as used.
func load(dir string, patterns []string) (roots []*packages.Package, err error) {
	mode := packages.LoadSyntax | packages.NeedModule | packages.NeedForTest
	loaded, err := packages.Load(&packages.Config{Dir: dir, Mode: mode, Tests: true}, patterns...)
	if err != nil {
		return nil, err
	}
	for _, p := range loaded {
		if len(p.Errors) > 0 {
			return nil, p.Errors[0]
		}
		withTests := func(q *packages.Package) bool { return q != p && q.PkgPath == p.PkgPath && q.ForTest == p.PkgPath }
		if !strings.HasSuffix(p.ID, ".test") && !slices.ContainsFunc(loaded, withTests) {
			p.Imports = nil // or the checker would analyze them, too
			roots = append(roots, p)
		}
	}
	if len(roots) == 0 {
		return nil, errors.New("no packages")
	}
	return roots, nil
}

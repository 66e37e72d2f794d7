package main

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
)

// exitWith returns the error by which a command exits with the verdict on its results, or nil for a pass. The error has
// a sentence only where the command's output does not make the reason plain.
func exitWith(results ...verdict.Result) error {
	v := verdict.Decide(results...)
	if v.Status == verdict.Pass {
		return nil
	}
	e := exit{code: v.Status.ExitCode()}
	expects := slices.ContainsFunc(results, func(r verdict.Result) bool { return len(r.Expected) > 0 })
	if v.Status == verdict.Invalid || expects || v.Has(verdict.StrictWarning) {
		e.sentence = printable.Line(v.Explain(hasSeveralNames(results)))
	}
	return e
}

func hasSeveralNames(results []verdict.Result) bool {
	return slices.ContainsFunc(results, func(r verdict.Result) bool { return r.Name != "" && r.Name != results[0].Name })
}

// exitWithRun is exitWith for one run.
func exitWithRun(o *outcome.Outcome) error { return exitWith(verdict.OfRun(o)) }

// exitWithEach is exitWith for a list of saved plans, soaks or the like.
func exitWithEach[T interface{ Result() verdict.Result }](all []T) error {
	var results []verdict.Result
	for _, x := range all {
		results = append(results, x.Result())
	}
	return exitWith(results...)
}

package main

import (
	"errors"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/regression"
)

// exitAs returns the error by which a command exits with a verdict, or nil for a pass.
func exitAs(c regression.Conclusion) error {
	if c.Status == verdict.Pass {
		return nil
	}
	return exit{c.Status.ExitCode(), c.Why}
}

// exitWith is exitAs for the results of a command that runs no test.
func exitWith(results ...verdict.Result) error { return exitAs(regression.Conclude(results...)) }

// exitOrInternal is internal for an error of the driver, which may come from a function of the command and have its code.
func exitOrInternal(err error) error {
	if errors.As(err, new(exit)) {
		return err
	}
	return internal(err)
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

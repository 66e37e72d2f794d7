package runchecks

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/logline"
)

var finalCheckRule = checkers.Rule{
	ID: "final-check", Checker: "final-check", Class: outcome.Bug, Severity: checkers.Safety, Threat: "fault before healing",
	Quote: "The check of the scenario file succeeds once the system has recovered.",
}

// FinalCheck judges the result of a file's check. It examines nothing if that has not run.
func FinalCheck(rules engine.Rules) checkers.Checker {
	levels := logline.Levels{CommonOnly: rules.FewerLogLevels, FirstWord: rules.FirstWordIsLevel}
	return checkers.New(finalCheckRule.Checker, []checkers.Rule{finalCheckRule}, func(e *checkers.Evidence, r *checkers.Result) {
		for i := range e.Facts {
			switch f := &e.Facts[i]; {
			case f.Kind == history.FaultOn:
				r.Threat(finalCheckRule.Threat, 1)
			case f.Kind == history.FinalCheckEnded && f.Guest != nil:
				r.Examined(1)
				reportFinalCheck(e, r, f, levels)
			}
		}
	})
}

// shownLines is how many of the check's last lines a finding has.
const shownLines = 8

func reportFinalCheck(e *checkers.Evidence, r *checkers.Result, f *history.Fact, levels logline.Levels) {
	x := f.Guest.Failure
	if x == nil {
		return
	}
	printed := slices.DeleteFunc(slices.Clone(e.Ops), func(op history.Op) bool {
		return op.Kind != history.Note || op.Client != f.Client || op.CallAt < f.Guest.Since || strings.TrimSpace(op.Name) == ""
	})
	var evidence []uint64
	var lines []string
	for _, op := range printed[max(0, len(printed)-shownLines):] {
		evidence, lines = append(evidence, op.Call), append(lines, fmt.Sprintf("%.300s", strings.TrimSpace(op.Name)))
	}
	shape, text := finer(x.Exit, logline.Shape(levels.Message(errorLine(x, printed, levels)))), "the check ends with "+x.Exit
	if x.Kind == history.Hung {
		shape, text = "it does not end", fmt.Sprintf("the check is still running after %v", f.At.Sub(f.Guest.Since))
	}
	r.Find(finalCheckRule.ID, shape, outcome.Bug, append(evidence, f.Seq), "at %s %s: %s", f.At, text, cmp.Or(strings.Join(lines, " / "), "it printed nothing"))
}

// errorLine returns what tells the failures of a check apart: its exception, or its last error, or else its last line. A
// database prints details and context after an error.
func errorLine(x *history.ProcessFailure, printed []history.Op, levels logline.Levels) string {
	if x.Exception != "" || len(printed) == 0 {
		return x.Message
	}
	for _, op := range slices.Backward(printed) {
		if level, _ := levels.Of(op.Name); level >= logline.Failure {
			return op.Name
		}
	}
	return printed[len(printed)-1].Name
}

var (
	failedResult = regexp.MustCompile(`^(?i:f|false)$|^(FAIL(ED|URE)?|not ok)\b`)
	zeroCount    = regexp.MustCompile(`^\w+[:= ]+0$`)
)

// StatesFailure reports whether a line of a check's output is a false result or an error.
func StatesFailure(line string) bool {
	level, _ := logline.LevelOf(line)
	return (level >= logline.Failure || failedResult.MatchString(line)) && !zeroCount.MatchString(line)
}
